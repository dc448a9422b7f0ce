package org.quorate.config.replicated;

import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.FormerNames;
import org.quorate.config.NodelistEdit;
import org.quorate.ha.HighAvailability;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.NodeStart;
import org.quorate.support.Renaming;
import org.quorate.tree.ClusterTree;

/** Keeps a node in the node list while it may run HA services, because only a listed node can be fenced. Thread safe. */
@Component(service = ServiceHosts.class)
public final class ServiceHosts {
    /** Exists while HA has services. */
    private static final String HA_OWNER = "ha/owner";

    private final ClusterTree tree;

    private final Demands demands;

    /** Called by the component runtime. */
    @Activate
    public ServiceHosts(@Reference ClusterTree tree, @Reference Demands demands) {
        this.demands = demands;
        this.tree = tree;
    }

    /** Refuses a configuration that removes such a node, or renames it without {@code cluster rename}, which suspends HA. */
    void checkKept(ClusterConfig present, ClusterConfig next) throws ConfigurationException {
        if (tree.has(Renaming.COMMITTED)
                && !FormerNames.of(present.document()).equals(FormerNames.of(next.document()))) {
            return;
        }
        if (Renaming.isUnderWay(tree)) {
            throw SharedFile.refused("cannot be changed: " + Renaming.REFUSAL, "");
        }
        var pending = NodelistEdit.waiting(present.document());
        for (var node : present.nodes()) {
            if (!pending.containsKey(node.name())
                    && next.nodes().stream().noneMatch(other -> other.name().equals(node.name()))) {
                checkIdle(new NodeIdentity(node.nodeId(), node.name()).name());
            }
        }
    }

    /** Returns why this node cannot tell whether it runs HA services; empty if it can. */
    Optional<String> uncertainty() {
        boolean starting = NodeStart.isUnderWay();
        return tree.has(HA_OWNER) && (starting || !demands.has(HighAvailability.class))
                ? Optional.of("HA is not running on this node, so its services are unknown; "
                        + (starting
                                ? "wait until the node has started"
                                : "run 'quorate feature enable ha', or remove it with 'pvecm delnode' on another node"))
                : Optional.empty();
    }

    private void checkIdle(String node) throws ConfigurationException {
        var service = tree.has("ha") && !NodeStart.isUnderWay()
                ? demands.find(HighAvailability.class).orElse(null)
                : null;
        if (service == null && tree.has(HA_OWNER)) {
            throw SharedFile.refused(
                    "cannot remove " + node + ": HA is not running on this node, so the services of " + node
                            + " are unknown",
                    (NodeStart.isUnderWay() ? "wait until this node has started" : "run 'quorate feature enable ha'")
                            + ", or run this command on another node");
        }
        var services = service == null ? List.<String>of() : service.servicesOn(node);
        if (!services.isEmpty()) {
            throw SharedFile.refused(
                    "cannot remove " + node + ", which may be running HA services (" + String.join(", ", services)
                            + ") and could no longer be fenced",
                    "move them with 'quorate ha maintenance enable " + node
                            + "'; if the node is unreachable, fence it,"
                            + " or verify that it is off and run 'quorate fence ack " + node + "'");
        }
    }
}
