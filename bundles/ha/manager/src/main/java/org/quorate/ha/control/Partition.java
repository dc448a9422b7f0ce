package org.quorate.ha.control;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * This node's side of the cluster. Quorum alone does not show that no other side is working, because options and operators can lower
 * it. The methods therefore compare the members' votes with the configured votes.
 *
 * @param ring sequence number of the ring
 * @param nodes all configured nodes, ascending by id
 * @param deviceVotes votes of the quorum device; 0 without one
 */
public record Partition(long ring, boolean quorate, List<Node> nodes, int deviceVotes, Set<Trait> traits) {
    /**
     * A configured node.
     *
     * @param votes as configured
     * @param cast votes that it contributes to this partition
     * @param member whether it is in the ring
     * @param online whether its Quorate process is, too
     */
    public record Node(String name, int id, int votes, int cast, boolean member, boolean online) {
        Node offline() {
            return new Node(name, id, votes, cast, member, false);
        }
    }

    /** What determines the quorum besides the nodes' votes. */
    public enum Trait {
        /** The node is in no cluster. */
        STANDALONE,
        /** Votes are not counted, so every partition is quorate. */
        UNCOUNTED,
        /** {@code two_node}. */
        TWO_NODE,
        /** {@code wait_for_all}. */
        WAIT_FOR_ALL,
        /** {@code last_man_standing} or {@code allow_downscale}: a minority can remain quorate. */
        SHRINKING,
        /** {@code auto_tie_breaker}. */
        TIE_BREAKER,
        /** The quorum device votes for this partition. */
        DEVICE_VOTE,
        /** The members expect fewer votes than are configured. */
        LOWERED
    }

    /** Takes copies. */
    public Partition {
        nodes = List.copyOf(nodes);
        traits = Set.copyOf(traits);
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    Set<String> names() {
        return nodes.stream().map(Node::name).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the members' votes minus the other configured votes. */
    private int margin() {
        int margin = 0;
        for (var node : nodes) {
            margin += 2 * Math.min(node.cast(), node.votes()) - node.votes();
        }
        return margin;
    }

    /** Returns whether the members have a strict majority. A quorum device stores no claims, so its votes do not count. */
    boolean hasMajority() {
        return margin() > 0;
    }

    /** Returns whether the other online nodes have a strict majority, or are quorate with the vote of the device. */
    boolean hasMajorityWithout(Node node) {
        int remaining = nodes.stream()
                .filter(other -> other.online() && other.id() != node.id())
                .mapToInt(other -> Math.min(other.cast(), other.votes()))
                .sum();
        int all = nodes.stream().mapToInt(Node::votes).sum();
        return 2 * remaining > all || (has(Trait.DEVICE_VOTE) && 2 * remaining + deviceVotes > all);
    }

    boolean isHalf() {
        return margin() == 0;
    }

    boolean hasLowestNode() {
        return nodes.getFirst().member();
    }

    /** Returns whether the configured rules allow only one quorate partition at a time. */
    boolean hasExclusiveRules() {
        return !has(Trait.STANDALONE) && !has(Trait.UNCOUNTED) && !has(Trait.TWO_NODE) && !has(Trait.SHRINKING);
    }

    /** Returns whether this partition is quorate by those rules, and not only because the expected votes were lowered. */
    boolean isExclusive() {
        int device = has(Trait.DEVICE_VOTE) ? deviceVotes : -deviceVotes;
        boolean wonTie = isHalf() && has(Trait.TIE_BREAKER) && !has(Trait.LOWERED);
        return quorate && hasExclusiveRules() && (hasMajority() || margin() + device > 0 || wonTie);
    }

    /** Returns whether this partition is quorate only because an operator has lowered the expected votes or raised its own. */
    public boolean isForced() {
        return quorate && hasExclusiveRules() && !isExclusive();
    }

    /**
     * Returns whether a fenced node may be switched on again: true if it cannot become quorate alone and fence back.
     *
     * @param fencedBefore whether it has not rejoined since its last fencing. The vote of a quorum device may then be alternating.
     */
    boolean mayRebootOthers(boolean fencedBefore) {
        boolean quorateAlone = has(Trait.UNCOUNTED) || has(Trait.TWO_NODE) && !has(Trait.WAIT_FOR_ALL);
        return !quorateAlone && !isForced() && margin() >= 0 && (hasMajority() || !fencedBefore);
    }
}
