package com.example.gate;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.FenceAgent;

/** An agent that needs the parameters in its bundle's header {@code Parameters}, and reaches its device only through the right gateway. */
@Component(property = FenceAgent.NAME + "=fence_gateway", configurationPid = "gateway")
@Designate(ocd = ParameterAgent.Config.class)
public final class ParameterAgent implements FenceAgent {
    @ObjectClassDefinition(name = "Gateway")
    @interface Config {
        /** Starts with {@code gw}. The node whose home has the name after {@code gw-except-} cannot reach it. */
        String host() default "gw";
    }

    /** Longer than the gate of the tests waits. */
    private static final Duration SILENCE = Duration.ofSeconds(15);

    private final List<String> needed;
    private final boolean reachable;
    private final boolean silent;

    @Activate
    public ParameterAgent(BundleContext context, Config config) {
        needed = List.of(context.getBundle().getHeaders().get("Parameters").split(" ", -1));
        silent = config.host().equals("blackhole");
        reachable = config.host().startsWith("gw")
                && !context.getProperty("quorate.home").endsWith(config.host().replace("gw-except-", "/"));
    }

    @Override
    public AgentMetadata metadata() {
        return new AgentMetadata(
                "An example",
                false,
                needed.stream()
                        .map(name -> new AgentMetadata.Parameter(name, List.of(), name))
                        .toList());
    }

    @Override
    public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout) {
        if (silent) {
            LockSupport.parkNanos(SILENCE.toNanos());
            return new AgentAnswer.Silent(SILENCE);
        }
        if ("down".equals(parameters.get("address"))) {
            return new AgentAnswer.Failed("the BMC is down");
        }
        return Stream.concat(
                        needed.stream()
                                .filter(name -> !parameters.containsKey(name))
                                .map(name -> name + " is not set"),
                        reachable ? Stream.of() : Stream.of("no route to the gateway"))
                .<AgentAnswer>map(AgentAnswer.Failed::new)
                .findFirst()
                .orElse(new AgentAnswer.Power(true));
    }
}
