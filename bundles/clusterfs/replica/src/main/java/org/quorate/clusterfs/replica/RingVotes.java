package org.quorate.clusterfs.replica;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The vote tally, as far as a replica needs it.
 *
 * @param quorate whether this node's ring is quorate
 * @param ring sequence of the ring that was counted
 * @param configured votes of all nodes of the cluster by node id, present or not; empty if they are not known
 * @param cast votes of the members of the ring, as counted; a node that abstains has none
 * @param spare the votes beyond the quorum, including those of a quorum device
 */
public record RingVotes(
        boolean quorate, long ring, Map<Integer, Integer> configured, Map<Integer, Integer> cast, int spare) {
    /** The tally without a ring. */
    public static final RingVotes NONE = new RingVotes(false, 0, Map.of(), Map.of(), 0);

    /** No node has this number. */
    private static final int NOBODY = 0;

    /** Takes copies of the votes. */
    public RingVotes {
        configured = Map.copyOf(configured);
        cast = Map.copyOf(cast);
    }

    /** Returns the tally in which a node with a damaged or old copy does not count towards a majority. */
    public RingVotes without(int nodeId) {
        var others = new HashMap<>(configured);
        var own = others.remove(nodeId);
        others.put(NOBODY, own == null ? 0 : own);
        return new RingVotes(quorate, ring, others, cast, spare);
    }

    /**
     * Returns the ring if it is quorate and these members have more than half of all configured votes, otherwise 0. A quorum device and
     * {@code two_node} do not count, so any two such majorities share a member.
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
        return present >= majority();
    }

    /** Returns the smallest number of votes that is more than half of the configured ones. */
    int majority() {
        return configured.values().stream().mapToInt(Integer::intValue).sum() / 2 + 1;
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
     * Returns whether these members have every acknowledged change, although one of them has an old copy. They do if the other voting
     * members have half of all votes, because every majority included one of them, or if no node is absent.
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
