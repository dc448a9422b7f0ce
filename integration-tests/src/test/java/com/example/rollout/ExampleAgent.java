package com.example.rollout;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.FenceAgent;

/** A fence agent that refuses to start on the node that the bundle's header {@code Broken-On} names. */
@Component(immediate = true, property = FenceAgent.NAME + "=fence_example")
public final class ExampleAgent implements FenceAgent {
    @Activate
    public ExampleAgent(BundleContext context, @Reference NodeIdentity node) {
        if (node.name().equals(context.getBundle().getHeaders().get("Broken-On"))) {
            throw new IllegalStateException("broken on purpose");
        }
    }

    @Override
    public AgentMetadata metadata() {
        return new AgentMetadata("An example", false, List.of());
    }

    @Override
    public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout) {
        return new AgentAnswer.Done();
    }
}
