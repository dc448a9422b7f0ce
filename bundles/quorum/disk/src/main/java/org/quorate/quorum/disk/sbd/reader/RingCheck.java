package org.quorate.quorum.disk.sbd.reader;

import java.util.OptionalLong;
import java.util.function.Predicate;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.KnownNodes;
import org.quorate.node.NodeIdentity;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumStatus;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Confirms the current ring by a round trip. Counts the configured votes of its members, so quorum options and {@code pvecm expected} have
 * no effect. The methods block until the ring answers.
 */
record RingCheck(KnownNodes known, Quorum quorum, ClusterTree tree) {
    /** Returns whether this node is in a ring with more than half of the votes. */
    boolean hasMajority() {
        return confirm(status -> margin(status) > 0).isPresent();
    }

    /** Returns the ring's sequence number if it lacks a node and has at least half of the votes, so that the node can have no majority. */
    OptionalLong excluding(String name) {
        return confirm(status -> margin(status) >= 0
                && known.members().nodes().stream().anyMatch(node -> isNamed(node, name) && !isMember(status, node)));
    }

    private OptionalLong confirm(Predicate<QuorumStatus> condition) {
        var before = quorum.status();
        try {
            if (condition.test(before)) {
                ClusterTree.await(tree.sync());
                if (quorum.status().ring().equals(before.ring()))
                    return OptionalLong.of(before.ring().sequence());
            }
        } catch (TreeException _) {
            return OptionalLong.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return OptionalLong.empty();
    }

    private int margin(QuorumStatus status) {
        return known.members().nodes().stream()
                .mapToInt(node -> isMember(status, node) ? node.votes() : -node.votes())
                .sum();
    }

    private static boolean isNamed(ResolvedNode node, String name) {
        return new NodeIdentity(node.nodeId(), node.name()).name().equalsIgnoreCase(name);
    }

    private static boolean isMember(QuorumStatus status, ResolvedNode node) {
        return status.nodes().stream().anyMatch(member -> member.nodeId() == node.nodeId());
    }
}
