package org.quorate.group.host;

import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ClusterMembers.ResolvedNode;

/**
 * What {@code corosync.conf} says about the quarantine.
 *
 * @param expectedVotes including those of a quorum device
 */
record QuarantineRules(
        boolean enabled, int self, Map<Integer, ResolvedNode> nodes, int deviceVotes, long expectedVotes) {
    static final QuarantineRules DISABLED = new QuarantineRules(false, 0, Map.of(), 0, 0);

    static QuarantineRules of(ClusterConfig cluster, ClusterMembers members) {
        var quorum = cluster.quorum();
        long nodeVotes = members.nodes().stream().mapToLong(ResolvedNode::votes).sum();
        int deviceVotes = quorum.device()
                .map(device -> device.votes().orElse(members.nodes().size() - 1))
                .orElse(0);
        return new QuarantineRules(
                !"no".equals(cluster.totem().options().get("quarantine"))
                        && !cluster.nodes().isEmpty(),
                members.localNodeId(),
                members.nodes().stream().collect(Collectors.toUnmodifiableMap(ResolvedNode::nodeId, node -> node)),
                deviceVotes,
                Math.max(nodeVotes + deviceVotes, quorum.expectedVotes().orElse(0)));
    }

    /** Returns whether the nodes hold a majority by themselves. A device or a tie breaker might decide against them. */
    boolean allowsRingOf(Collection<Integer> remaining) {
        return enabled && 2 * votesOf(remaining) > expectedVotes;
    }

    /** Returns whether the nodes hold at least half of the nodes' votes, and a majority together with the device. */
    boolean allowsRingWithDevice(Collection<Integer> remaining) {
        long votes = votesOf(remaining);
        return enabled
                && deviceVotes > 0
                && 2 * votes >= votesOf(nodes.keySet())
                && 2 * (votes + deviceVotes) > expectedVotes;
    }

    private long votesOf(Collection<Integer> ids) {
        return nodes.values().stream()
                .filter(node -> ids.contains(node.nodeId()))
                .mapToLong(ResolvedNode::votes)
                .sum();
    }

    String name(int nodeId) {
        var node = nodes.get(nodeId);
        return node == null ? "node " + Integer.toUnsignedString(nodeId) : node.name();
    }
}
