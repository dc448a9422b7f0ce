package org.quorate.fence.service;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.containment.ExtensionUsage;
import org.quorate.fence.config.FenceConfig;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Lists the agents of {@code ha/fence.cfg}. */
@Component
public final class AgentUsage implements ExtensionUsage {
    private final ClusterTree tree;

    /** Called by the component runtime. */
    @Activate
    public AgentUsage(@Reference ClusterTree tree) {
        this.tree = tree;
    }

    @Override
    public List<Use> uses() throws TreeException {
        return FenceConfig.agents(new String(tree.contentOrEmpty(FenceConfig.PATH), StandardCharsets.UTF_8))
                .entrySet()
                .stream()
                .map(device -> new Use(
                        FenceAgent.class,
                        FenceAgent.NAME,
                        device.getValue(),
                        FenceConfig.PATH + ": device " + device.getKey() + " uses the agent " + device.getValue(),
                        "remove the device, or give it another agent"))
                .toList();
    }
}
