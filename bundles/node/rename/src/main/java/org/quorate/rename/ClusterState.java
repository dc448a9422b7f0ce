package org.quorate.rename;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.FormerNames;
import org.quorate.config.NodelistEdit;
import org.quorate.spi.rename.NodeRename;
import org.quorate.tree.AbsentNode;

/**
 * What one node knows about its cluster, and the obstacles that follow from it.
 *
 * @param ring the IDs of the ring members
 * @param capable those of them that can take part in a rename
 * @param unsettled why {@code corosync.conf} cannot be changed now
 */
record ClusterState(
        ClusterConfig config,
        ClusterMembers nodes,
        Set<Integer> ring,
        List<Integer> capable,
        List<AbsentNode> absent,
        List<String> unsettled) {
    /** Returns the node that has this name now. */
    Optional<ResolvedNode> find(String name) {
        return nodes.nodes().stream().filter(node -> name(node).equals(name)).findFirst();
    }

    /** Returns the name of a node for a message. */
    String name(int nodeId) {
        return nodes.nodes().stream()
                .filter(node -> node.nodeId() == nodeId)
                .map(ClusterState::name)
                .findFirst()
                .orElse(Integer.toUnsignedString(nodeId));
    }

    static String name(ResolvedNode node) {
        return FormerNames.withoutDomain(node.name());
    }

    /** Returns the ring members that run, but cannot be asked. */
    List<Integer> incapable() {
        return ring.stream().filter(id -> !capable.contains(id)).sorted().toList();
    }

    /** Lists what prevents a rename of an existing node. */
    List<String> obstacles(NodeRename names) {
        var obstacles = new ArrayList<>(unsettled);
        for (var node : nodes.nodes()) {
            if (name(node).equalsIgnoreCase(names.newName())) {
                obstacles.add(
                        "node " + name(node) + " exists; choose another name, which differs in more than its case");
            }
        }
        boolean named = config.document().sections("nodelist.node").stream()
                .flatMap(node -> node.value("name").stream())
                .anyMatch(name -> FormerNames.withoutDomain(name).equals(names.oldName()));
        if (!named) {
            obstacles.add("node " + names.oldName() + " has no key 'name' in corosync.conf; add 'name: "
                    + names.oldName() + "' first");
        }
        var offline = nodes.nodes().stream()
                .filter(node -> !ring.contains(node.nodeId()))
                .map(ClusterState::name)
                .toList();
        FormerNames.of(config.document())
                .obstacleToReuse(names.newName(), offline)
                .ifPresent(obstacles::add);
        NodelistEdit.waiting(config.document())
                .keySet()
                .forEach(node ->
                        obstacles.add("node " + node + " is joining; wait for it, or remove it with 'pvecm delnode'"));
        incapable()
                .forEach(id -> obstacles.add("node " + name(id)
                        + " is starting, or runs corosync or a release before 0.4.0; wait for it, or upgrade it"));
        absent.stream()
                .filter(AbsentNode::mayBeAhead)
                .forEach(node -> obstacles.add("node " + node.name()
                        + " is offline, and may have newer files than this partition; start it first"));
        return obstacles;
    }
}
