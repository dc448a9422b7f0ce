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
record QuarantineRules(boolean enabled, Map<Integer, ResolvedNode> nodes, long expectedVotes) {
    static final QuarantineRules DISABLED = new QuarantineRules(false, Map.of(), 0);

    static QuarantineRules of(ClusterConfig cluster, ClusterMembers members) {
        var quorum = cluster.quorum();
        long nodeVotes = members.nodes().stream().mapToLong(ResolvedNode::votes).sum();
        int deviceVotes = quorum.device()
                .map(device -> device.votes().orElse(members.nodes().size() - 1))
                .orElse(0);
        return new QuarantineRules(
                !"no".equals(cluster.totem().options().get("quarantine"))
                        && !cluster.nodes().isEmpty(),
                members.nodes().stream().collect(Collectors.toUnmodifiableMap(ResolvedNode::nodeId, node -> node)),
                Math.max(nodeVotes + deviceVotes, quorum.expectedVotes().orElse(0)));
    }

    /** Returns whether the nodes hold a majority by themselves. A device or a tie breaker might decide against them. */
    boolean allowsRingOf(Collection<Integer> remaining) {
        long votes = nodes.values().stream()
                .filter(node -> remaining.contains(node.nodeId()))
                .mapToLong(ResolvedNode::votes)
                .sum();
        return enabled && 2 * votes > expectedVotes;
    }

    String name(int nodeId) {
        var node = nodes.get(nodeId);
        return node == null ? "node " + Integer.toUnsignedString(nodeId) : node.name();
    }
}
