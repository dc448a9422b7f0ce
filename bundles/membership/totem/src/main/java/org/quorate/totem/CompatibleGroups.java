package org.quorate.totem;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * Splits the nodes of a gather phase into compatible groups when they have declared each other failed. A verdict is
 * never withdrawn during a gather phase, so without this choice every node would wait for the consensus timeout and
 * form a ring of its own. Nodes that received the same joins compute the same groups.
 */
final class CompatibleGroups {
    private CompatibleGroups() {}

    /**
     * Returns the group of a node. In ascending order, each node joins the group unless it and a node of that group
     * have a failure verdict in either direction. The remaining nodes form further groups in the same way.
     *
     * @param failedSets the failed set of each responsive node, including {@code node}
     */
    static List<Integer> of(int node, SortedMap<Integer, Set<Integer>> failedSets) {
        assert failedSets.containsKey(node) : "a node always reaches itself";
        var left = new ArrayList<>(failedSets.entrySet());
        while (true) {
            var side = new ArrayList<SortedMap.Entry<Integer, Set<Integer>>>();
            for (var next : left) {
                if (side.stream().noneMatch(other -> areApart(next, other))) {
                    side.add(next);
                }
            }
            var nodes = side.stream().map(SortedMap.Entry::getKey).toList();
            if (nodes.contains(node)) {
                return nodes;
            }
            left.removeAll(side);
        }
    }

    private static boolean areApart(
            SortedMap.Entry<Integer, Set<Integer>> one, SortedMap.Entry<Integer, Set<Integer>> other) {
        return one.getValue().contains(other.getKey()) || other.getValue().contains(one.getKey());
    }
}
