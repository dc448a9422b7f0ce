package org.quorate.simulator.invariant;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.node.Client;
import org.quorate.simulator.node.SimulatedNode;

/**
 * A node that acknowledges a write without a confirmed majority is responsible for it, whichever copy wins in the
 * meantime. When the node stops tracking its changes, and at rest, its copy must contain the write.
 */
final class MinorityWritesAreMerged {
    private final Judge judge;

    /** For each node, the numbers of its writes, and whether it was alone in its group when it made each. */
    private final Map<SimulatedNode, SortedMap<Integer, Boolean>> writes = new HashMap<>();

    private boolean databaseReplaced;

    MinorityWritesAreMerged(Judge judge) {
        this.judge = judge;
    }

    void acknowledged(SimulatedNode node, int number, boolean alone) {
        writes.computeIfAbsent(node, _ -> new TreeMap<>()).put(number, alone);
    }

    /** The node has neither a branch nor a pending merge any more. */
    void released(SimulatedNode node, Tree tree) {
        var own = writes.remove(node);
        if (own == null) {
            return;
        }
        own.forEach((number, alone) -> {
            if (tree.find(Client.path(number)) != null) {
                judge.checked(Invariant.I23);
            } else if (alone || !databaseReplaced) {
                throw judge.violated(
                        Invariant.I23, node + " acknowledged write " + number + " without a majority and then lost it");
            } else {
                judge.gap(
                        Invariant.I4,
                        "write " + number + " was not merged: a node of the winning partition lost its database");
            }
        });
    }

    void diskChanged(SimulatedNode node) {
        writes.remove(node);
        databaseReplaced = true;
    }

    void atRest(List<SimulatedNode> core) {
        for (var node : core) {
            var replica = node.tree().replica();
            if (replica != null) {
                released(node, replica.tree());
            }
        }
    }
}
