package org.quorate.ha.ocf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.quorate.node.NodeHome;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Failed;
import org.quorate.spi.ha.ResourceAnswer.Remedy;
import org.quorate.spi.ha.ResourceAnswer.Running;
import org.quorate.spi.ha.ResourceAnswer.Stopped;
import org.quorate.spi.ha.ResourceRuntime;
import org.quorate.spi.ha.RuntimeMetadata;

/** Asks the agent that a resource names. The agent's exit status is the answer. */
@Component(
        name = "org.quorate.ha.ocf",
        configurationPolicy = ConfigurationPolicy.REQUIRE,
        // Release 0.1.0 allows adding a service first and setting its agent afterwards.
        property = {ResourceRuntime.TYPE + "=ocf", ResourceRuntime.WARN_ONLY + "=true"})
@Designate(ocd = OcfRuntime.Config.class)
public final class OcfRuntime implements ResourceRuntime {
    private static final String MONITOR = "monitor";
    private static final String START = "start";
    private static final String STOP = "stop";

    private static final int SUCCESS = 0;

    /** It does its work, though not well. */
    private static final int DEGRADED = 190;

    private static final int NOT_RUNNING = 7;

    @ObjectClassDefinition(name = "Services with OCF resource agents")
    @interface Config {
        @AttributeDefinition(name = "Root", description = "The directory that contains resource.d with the agents.")
        String root() default "/usr/lib/ocf";
    }

    private final Path root;
    private final Path logs;

    /** Agents are looked for when they are needed. */
    @Activate
    public OcfRuntime(Config config, @Reference NodeHome home) {
        this(Path.of(config.root()), home.log());
    }

    OcfRuntime(Path root, Path logs) {
        this.root = root;
        this.logs = logs;
    }

    @Override
    public RuntimeMetadata metadata() {
        var agent = RuntimeMetadata.Option.required(OcfAgent.KEY, "PROVIDER:TYPE, such as heartbeat:apache");
        return new RuntimeMetadata("Services with OCF resource agents", List.of(agent), true);
    }

    /** Does not look for the agent, which may be installed only on other nodes. */
    @Override
    public List<String> validate(Resource resource) {
        var name = resource.options().getOrDefault(OcfAgent.KEY, "");
        return OcfAgent.of(root, name).isPresent() ? List.of() : List.of(invalidAgent(name));
    }

    private static String invalidAgent(String name) {
        return "agent must be PROVIDER:TYPE, as heartbeat:apache, of letters, digits, -, _ and single dots between"
                + " them; it is '" + name + "'";
    }

    @Override
    public ResourceAnswer monitor(Resource resource, Duration patience) throws InterruptedException {
        return ask(resource, MONITOR, patience);
    }

    /** Also starts what is there but not in order: its agent knows best what to do about it. */
    @Override
    public ResourceAnswer start(Resource resource, Duration patience) throws InterruptedException {
        long begun = System.nanoTime();
        var found = monitor(resource, patience);
        var rest = patience.minusNanos(System.nanoTime() - begun);
        return found instanceof Running || !rest.isPositive() ? found : ask(resource, START, rest);
    }

    @Override
    public ResourceAnswer stop(Resource resource, Duration patience) throws InterruptedException {
        return ask(resource, STOP, patience);
    }

    private ResourceAnswer ask(Resource resource, String action, Duration patience) throws InterruptedException {
        var name = resource.options().getOrDefault(OcfAgent.KEY, "");
        var agent = OcfAgent.of(root, name).orElse(null);
        if (agent == null) {
            return new Failed(invalidAgent(name), Remedy.NOWHERE);
        }
        var program = agent.program();
        if (!Files.isExecutable(program)) {
            return new Failed(
                    program + " is missing or not executable: install its package on this node"
                            + " (of heartbeat: resource-agents), or correct agent",
                    Remedy.ELSEWHERE);
        }
        try {
            var log = logs.resolve("ocf-" + resource.name() + ".log");
            var run = AgentRun.of(program, action, agent.environment(resource, patience), log, patience);
            return answer(action, run);
        } catch (IOException e) {
            return new Failed(program + " cannot be run: " + e, Remedy.ELSEWHERE);
        }
    }

    private static ResourceAnswer answer(String action, AgentRun run) {
        if (run.status() == SUCCESS) {
            return action.equals(STOP) ? new Stopped() : new Running();
        }
        if (run.status() == DEGRADED && action.equals(MONITOR)) {
            return new Running();
        }
        if (run.status() == NOT_RUNNING && action.equals(MONITOR)) {
            return new Stopped();
        }
        return new Failed(run.reason(), remedy(run.status()));
    }

    private static Remedy remedy(int status) {
        return switch (status) {
            case 2, 3, 4, 5 -> Remedy.ELSEWHERE; // arguments, action, permission or program are not good on this node
            case 6 -> Remedy.NOWHERE; // not configured
            default -> Remedy.HERE; // also if it did not answer
        };
    }
}
