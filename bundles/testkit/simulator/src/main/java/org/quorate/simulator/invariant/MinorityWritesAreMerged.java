package org.quorate.simulator.invariant;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    /** For each node, the numbers of its writes. */
    private final Map<SimulatedNode, List<Integer>> writes = new HashMap<>();

    MinorityWritesAreMerged(Judge judge) {
        this.judge = judge;
    }

    void acknowledged(SimulatedNode node, int number) {
        writes.computeIfAbsent(node, _ -> new ArrayList<>()).add(number);
    }

    /** The node has neither a branch nor a pending merge any more. */
    void released(SimulatedNode node, Tree tree) {
        var own = writes.remove(node);
        if (own == null) {
            return;
        }
        for (int number : own) {
            if (tree.find(Client.path(number)) == null) {
                throw judge.violated(
                        Invariant.I23, node + " acknowledged write " + number + " without a majority and then lost it");
            }
            judge.checked(Invariant.I23);
        }
    }

    void diskChanged(SimulatedNode node) {
        writes.remove(node);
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
