package org.quorate.config.catchup;

import java.util.Collections;
import org.quorate.config.ClusterConfig;
import org.quorate.config.FormerNames;
import org.quorate.config.NodeEntry;

/** Decides whether a new {@code corosync.conf} removes a running node from its cluster. */
public final class Removal {
    private Removal() {}

    /**
     * Returns whether {@code next} is newer, lacks the node, and keeps another node of the cluster. A file that keeps none was
     * written by mistake, and must not stop all nodes.
     */
    public static boolean removes(ClusterConfig inUse, ClusterConfig next, String name) {
        var kept = inUse.nodes().stream()
                .filter(node -> next.nodes().stream().anyMatch(other -> isSameNode(node, other)))
                .toList();
        return next.isNewerThan(inUse)
                && !kept.isEmpty()
                && !FormerNames.of(next.document()).contains(name)
                && kept.stream().noneMatch(node -> node.name().equals(name));
    }

    /** An edit may change the name, the id or the addresses of a node, and a new node may reuse one of them. */
    static boolean isSameNode(NodeEntry a, NodeEntry b) {
        boolean name = a.name().equals(b.name());
        boolean id = a.nodeId() == b.nodeId();
        boolean address = !Collections.disjoint(
                a.ringAddresses().values(), b.ringAddresses().values());
        // A node without a name is named after its address, so only its id survives a change of address.
        boolean unnamed = a.ringAddresses().containsValue(a.name());
        return (name && (id || address)) || (id && (address || unnamed));
    }
}
