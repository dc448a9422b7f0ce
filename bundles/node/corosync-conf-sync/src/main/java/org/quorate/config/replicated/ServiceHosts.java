package org.quorate.config.replicated;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.NodelistEdit;
import org.quorate.ha.HighAvailability;
import org.quorate.node.NodeIdentity;
import org.quorate.tree.ClusterTree;

/** Keeps a node in the node list while it may run HA services, because only a listed node can be fenced. Thread safe. */
@Component(service = ServiceHosts.class)
public final class ServiceHosts {
    /** Exists while HA has services. */
    private static final String HA_OWNER = "ha/owner";

    private final ClusterTree tree;

    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable HighAvailability ha;

    /** Called by the component runtime. */
    @Activate
    public ServiceHosts(@Reference ClusterTree tree) {
        this.tree = tree;
    }

    /** Refuses a configuration that removes or renames such a node. */
    void checkKept(ClusterConfig present, ClusterConfig next) throws ConfigurationException {
        var pending = NodelistEdit.waiting(present.document());
        for (var node : present.nodes()) {
            if (!pending.containsKey(node.name())
                    && next.nodes().stream().noneMatch(other -> other.name().equals(node.name()))) {
                checkIdle(new NodeIdentity(node.nodeId(), node.name()).name());
            }
        }
    }

    private void checkIdle(String node) throws ConfigurationException {
        var service = ha;
        if (service == null && tree.has(HA_OWNER)) {
            throw SharedFile.refused(
                    "cannot remove " + node + ": HA is not running on this node, so the services of " + node
                            + " are unknown",
                    "start the bundle org.quorate.ha, or run this command on another node");
        }
        var services = service == null ? List.<String>of() : service.servicesOn(node);
        if (!services.isEmpty()) {
            throw SharedFile.refused(
                    "cannot remove " + node + ", which may be running HA services (" + String.join(", ", services)
                            + ") and could no longer be fenced",
                    "move them with 'ha:maintenance enable " + node
                            + "' in the shell; if the node is unreachable, fence it,"
                            + " or verify that it is off and run 'fence:ack " + node + "'");
        }
    }
}
