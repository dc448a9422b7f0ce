package org.quorate.clusterfs.replica;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The vote tally, as far as a replica needs it.
 *
 * @param quorate whether this node's ring is quorate
 * @param ring sequence of the ring that was counted
 * @param configured votes of all nodes of the cluster by node id, present or not; empty if they are not known
 * @param cast votes of the members of the ring, as counted; a node that abstains has none
 * @param spare the votes beyond the quorum, including those of a quorum device
 * @param deviceVotes those of the quorum device, whether it casts them or not; 0 without one
 */
public record RingVotes(
        boolean quorate,
        long ring,
        Map<Integer, Integer> configured,
        Map<Integer, Integer> cast,
        int spare,
        int deviceVotes,
        Device device) {
    /** What the quorum device says about this ring. */
    public enum Device {
        /** It votes for this ring. */
        FOR,
        /** It is reachable and has not decided, so it votes for no other partition either. */
        UNDECIDED,
        /** It may vote for another partition, or there is none. */
        OTHER
    }

    /** The tally without a ring. */
    public static final RingVotes NONE = new RingVotes(false, 0, Map.of(), Map.of(), 0);

    /** No node has this number. */
    private static final int NOBODY = 0;

    /** Takes copies of the votes. */
    public RingVotes {
        configured = Map.copyOf(configured);
        cast = Map.copyOf(cast);
    }

    /** Creates the tally of a cluster without a quorum device. */
    public RingVotes(
            boolean quorate, long ring, Map<Integer, Integer> configured, Map<Integer, Integer> cast, int spare) {
        this(quorate, ring, configured, cast, spare, 0, Device.OTHER);
    }

    /** Returns the tally in which a node with a damaged or old copy does not count towards a majority. */
    public RingVotes without(int nodeId) {
        var others = new HashMap<>(configured);
        var own = others.remove(nodeId);
        others.put(NOBODY, own == null ? 0 : own);
        return new RingVotes(quorate, ring, others, cast, spare, deviceVotes, device);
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

    /** Returns whether these nodes and the device have more than half of all votes, so that no other partition can. */
    boolean isExclusive(Set<Integer> nodes) {
        int present = votesOf(nodes) + (device == Device.FOR ? deviceVotes : 0);
        return quorate && 2 * present > votesOf(configured.keySet()) + deviceVotes;
    }

    /** Returns whether the other nodes can never have been quorate without one of these, even with the device's votes. */
    boolean isIndispensable(Set<Integer> nodes) {
        int all = votesOf(configured.keySet());
        return 2 * votesOf(nodes) > all && 2 * votesOf(nodes) >= all + deviceVotes;
    }

    private int votesOf(Set<Integer> nodes) {
        return nodes.stream().mapToInt(id -> configured.getOrDefault(id, 0)).sum();
    }

    /** Returns the configured nodes that are not among these. */
    Set<Integer> others(Set<Integer> nodes) {
        return configured.keySet().stream()
                .filter(id -> id != NOBODY && !nodes.contains(id))
                .collect(Collectors.toSet());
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
