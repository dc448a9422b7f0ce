package org.quorate.clusterfs.service;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.replica.Absence;
import org.quorate.config.ActiveConfiguration;
import org.quorate.node.NodeIdentity;
import org.quorate.tree.AbsentNode;

/** Adds the node names to what the replica knows about absent nodes. */
final class AbsentNodes {
    private AbsentNodes() {}

    /** @param absences empty while the replica is not synchronized */
    static List<AbsentNode> of(@Nullable ActiveConfiguration configuration, Optional<List<Absence>> absences) {
        if (configuration == null) {
            return List.of();
        }
        var nodes = new ArrayList<AbsentNode>();
        for (var node : configuration.members().nodes()) {
            var name = new NodeIdentity(node.nodeId(), node.name()).name();
            absences.orElse(List.of(new Absence(node.nodeId(), true, false, false))).stream()
                    .filter(absence -> absence.nodeId() == node.nodeId()
                            && node.nodeId() != configuration.members().localNodeId())
                    .forEach(absence -> nodes.add(new AbsentNode(
                            node.nodeId(), name, absence.mayBeAhead(), absence.unseen(), absence.fenced())));
        }
        nodes.sort(Comparator.comparing(AbsentNode::nodeId, Integer::compareUnsigned));
        return List.copyOf(nodes);
    }
}
