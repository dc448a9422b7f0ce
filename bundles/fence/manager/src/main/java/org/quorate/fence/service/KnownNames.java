package org.quorate.fence.service;

import java.util.List;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.KnownNodes;
import org.quorate.fence.FenceRefusedException;
import org.quorate.node.NodeIdentity;

/** The nodes by the names that the tree has for them. */
record KnownNames(KnownNodes nodes) {
    /** Unsigned. */
    int id(String node) throws FenceRefusedException {
        return nodes.members().nodes().stream()
                .filter(candidate -> name(candidate).equals(node))
                .findFirst()
                .orElseThrow(() -> new FenceRefusedException(
                        "unknown node " + node + "; known nodes: " + String.join(", ", all())))
                .nodeId();
    }

    List<String> all() {
        return nodes.members().nodes().stream().map(KnownNames::name).toList();
    }

    private static String name(ResolvedNode node) {
        return new NodeIdentity(node.nodeId(), node.name()).name();
    }
}
