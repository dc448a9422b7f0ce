package org.quorate.ha.ocf;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.quorate.node.NodeHome;
import org.quorate.support.Workloads;

/** Runs the agents of this machine for all three service types. Thread safe. */
@Component(name = "org.quorate.ha.ocf", service = Agents.class, configurationPolicy = ConfigurationPolicy.REQUIRE)
@Designate(ocd = Agents.Config.class)
public final class Agents {
    private static final System.Logger LOG = System.getLogger(Agents.class.getName());

    /** Applies if neither the options nor the metadata have a timeout. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

    /** HA allows five seconds for a query. */
    private static final Duration METADATA_WAIT = Duration.ofSeconds(4);

    @ObjectClassDefinition(name = "Services with OCF resource agents")
    @interface Config {
        @AttributeDefinition(name = "Root", description = "The directory that contains resource.d with the agents.")
        String root() default "/usr/lib/ocf";
    }

    private final Path root;
    private final Path logs;
    private final MetadataCache cache;
    private final Set<String> degraded = ConcurrentHashMap.newKeySet();

    /** Agents are looked for when they are needed. */
    @Activate
    public Agents(Config config, @Reference NodeHome home) {
        this(Path.of(config.root()), home.log());
    }

    Agents(Path root, Path logs) {
        this.root = root;
        this.logs = logs;
        this.cache = new MetadataCache();
    }

    /** Returns the deadline for all metadata that one query needs. */
    static Deadline query() {
        return Deadline.after(METADATA_WAIT);
    }

    Optional<AgentMetadata> metadata(Primitive primitive, Deadline deadline) {
        return OcfAgent.of(root, primitive.agentName()).flatMap(agent -> cache.of(agent, deadline));
    }

    /** Returns the timeout that the agent advises. */
    Optional<Duration> advised(Primitive primitive, Action action, Deadline deadline) {
        return metadata(primitive, deadline).map(known -> known.timeouts().get(action.word()));
    }

    /** Returns the sum of the timeouts of the actions, each from the options, the metadata or the default. */
    Duration timeout(Primitive primitive, Deadline deadline, Action... actions) {
        return Stream.of(actions)
                .map(action -> primitive
                        .time(action.timeoutKey())
                        .or(() -> advised(primitive, action, deadline))
                        .orElse(DEFAULT_TIMEOUT))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Checks the name of the agent, which may be installed only on other nodes. */
    List<String> validate(Primitive primitive) {
        return OcfAgent.of(root, primitive.agentName()).isPresent() ? List.of() : List.of(invalidAgent(primitive));
    }

    private static String invalidAgent(Primitive primitive) {
        return primitive.prefix()
                + "agent must be PROVIDER:TYPE, as heartbeat:apache, of letters, digits, -, _ and single dots between"
                + " them; it is '" + primitive.agentName() + "'";
    }

    /** Runs one of the actions of a call, with its own timeout. */
    AgentRun step(Primitive primitive, Action action, Deadline deadline) throws InterruptedException {
        return step(primitive, action, deadline, Duration.ZERO);
    }

    AgentRun step(Primitive primitive, Action action, Deadline deadline, Duration interval)
            throws InterruptedException {
        var timeout = timeout(primitive, Deadline.after(deadline.limit(METADATA_WAIT)), action);
        return run(primitive, action, deadline.limit(timeout), interval);
    }

    /** Runs an action. The interval is zero except for a recurring monitor. */
    AgentRun run(Primitive primitive, Action action, Duration timeout, Duration interval) throws InterruptedException {
        var agent = OcfAgent.of(root, primitive.agentName()).orElse(null);
        if (agent == null) {
            return new AgentRun(AgentRun.NOT_CONFIGURED, invalidAgent(primitive));
        }
        var program = agent.program();
        if (!Files.isExecutable(program)) {
            return new AgentRun(
                    AgentRun.NOT_INSTALLED,
                    program + " is missing or not executable: install its package on this node"
                            + " (of heartbeat: resource-agents), or correct agent");
        }
        if (!timeout.isPositive()) {
            return new AgentRun(AgentRun.TIMED_OUT, "no time is left for " + action.word());
        }
        try {
            var service = primitive.type() + "-" + primitive.instance();
            var log = logs.resolve(service + ".log");
            var run = AgentRun.of(
                    program, action, service, primitive.environment(agent, timeout, interval), log, timeout);
            if (Workloads.failedToExecute(run.status(), run.reason())) {
                throw new IOException(run.reason());
            }
            logDegradation(primitive.type() + ":" + primitive.instance(), run);
            return run;
        } catch (IOException e) {
            return new AgentRun(AgentRun.NOT_INSTALLED, program + " cannot be run: " + e);
        }
    }

    private void logDegradation(String id, AgentRun run) {
        if (!run.isDegraded()) {
            degraded.remove(id);
        } else if (degraded.add(id)) {
            LOG.log(Level.WARNING, "ocf: {0} is degraded and keeps running: {1}", id, run.reason());
        }
    }
}
