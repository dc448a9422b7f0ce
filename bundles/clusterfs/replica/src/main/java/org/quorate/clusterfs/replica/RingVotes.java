package org.quorate.clusterfs.replica;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a replica must know of the votes.
 *
 * @param quorate whether the ring of this node may act
 * @param ring sequence of the ring that was counted
 * @param configured votes of all nodes of the cluster by node id, whether they are there or not; empty if nobody knows
 * @param cast votes of the members of the ring, as they were counted: none of a node that abstains
 * @param spare by how many votes the ring has more than it needs, those of a quorum device included
 */
public record RingVotes(
        boolean quorate, long ring, Map<Integer, Integer> configured, Map<Integer, Integer> cast, int spare) {
    /** No ring, no votes. */
    public static final RingVotes NONE = new RingVotes(false, 0, Map.of(), Map.of(), 0);

    /** No node has this number. */
    private static final int NOBODY = 0;

    /** Takes copies of the votes. */
    public RingVotes {
        configured = Map.copyOf(configured);
        cast = Map.copyOf(cast);
    }

    /** The same for a node without a tree of its own, or with an old copy: its votes are those of nobody. */
    public RingVotes without(int nodeId) {
        var others = new HashMap<>(configured);
        var own = others.remove(nodeId);
        others.put(NOBODY, own == null ? 0 : own);
        return new RingVotes(quorate, ring, others, cast, spare);
    }

    /**
     * The ring, if these members have more than half of all configured votes in it, else 0. Votes without a tree, of a
     * quorum device or by {@code two_node}, do not count here: of two such memberships one member is in both.
     */
    public long ringOfMajority(Collection<Member> members) {
        return quorate && isMajority(members) ? ring : 0;
    }

    /** Returns whether these members have more than half of all configured votes. */
    boolean isMajority(Collection<Member> members) {
        int present = members.stream()
                .mapToInt(Member::nodeId)
                .distinct()
                .map(id -> configured.getOrDefault(id, 0))
                .sum();
        int all = configured.values().stream().mapToInt(Integer::intValue).sum();
        return 2 * present > all;
    }

    /** Returns whether every configured node is among these members. */
    boolean hasAll(Collection<Member> members) {
        return !configured.isEmpty()
                && members.stream().map(Member::nodeId).toList().containsAll(configured.keySet());
    }

    /** Who votes and is not among these members, ascending, if the ring is quorate only with such votes; else nobody. */
    List<Integer> neededBeside(Collection<Member> members) {
        if (!quorate) {
            return List.of();
        }
        var absent = new HashMap<>(cast);
        members.forEach(member -> absent.remove(member.nodeId()));
        absent.values().removeIf(votes -> votes == 0);
        int sum = absent.values().stream().mapToInt(Integer::intValue).sum();
        return sum > spare ? absent.keySet().stream().sorted().toList() : List.of();
    }

    /**
     * Whether these members together have all that any majority knew, though one of them has forgotten what it knew. They
     * have if the others that vote come to half of all votes, as no majority was without one of them; and if nobody is
     * missing, there is nothing more to be had.
     */
    boolean knowAllWithout(int nodeId, Collection<Member> members) {
        var there = members.stream().map(Member::nodeId).collect(Collectors.toSet());
        int sum = there.stream()
                .filter(id -> id != nodeId && cast.getOrDefault(id, 0) > 0)
                .mapToInt(id -> configured.getOrDefault(id, 0))
                .sum();
        int all = configured.values().stream().mapToInt(Integer::intValue).sum();
        return quorate && configured.isEmpty() || 2 * sum >= all && sum > 0 || hasAll(members);
    }
}
