package org.quorate.fence.service;

import java.util.stream.Collectors;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.KnownNodes;
import org.quorate.fence.FenceRefusedException;
import org.quorate.node.NodeIdentity;

/** The nodes by the names that the tree has for them. */
record KnownNames(KnownNodes nodes) {
    /** Unsigned. */
    int id(String node) throws FenceRefusedException {
        var known = nodes.members().nodes();
        return known.stream()
                .filter(candidate -> name(candidate).equals(node))
                .findFirst()
                .orElseThrow(() -> new FenceRefusedException("unknown node " + node + "; known nodes: "
                        + known.stream().map(KnownNames::name).collect(Collectors.joining(", "))))
                .nodeId();
    }

    private static String name(ResolvedNode node) {
        return new NodeIdentity(node.nodeId(), node.name()).name();
    }
}
