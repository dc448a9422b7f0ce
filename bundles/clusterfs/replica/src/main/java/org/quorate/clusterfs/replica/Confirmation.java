package org.quorate.clusterfs.replica;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * The rings that the members have confirmed since the membership last changed. A member confirms when it is synchronized; pmxcfs never
 * does. All members receive the same confirmations in the same order, and reach the same result.
 */
final class Confirmation {
    private static final long NOTHING = -1;

    private final Map<Member, Long> rings = new HashMap<>();

    /** For each node that has left the ring, the ring of the vote tally at that time, until it confirms again. */
    private final Map<Integer, Long> departures = new HashMap<>();

    private long sent = NOTHING;
    private long confirmed;
    private boolean overdue;

    /** The raised version that a majority has stored, while that still protects later changes; otherwise 0. */
    private long standingVersion;

    void clear() {
        rings.clear();
        sent = NOTHING;
        confirmed = 0;
        overdue = false;
    }

    /** Notes that the nodes of these members have left the ring. The tally of the new ring can arrive before or after that. */
    void nodesDown(Collection<Member> down, RingVotes votes) {
        down.forEach(member -> departures.put(member.nodeId(), votes.ring()));
    }

    /**
     * Returns whether a tally still counts a node that has left the ring. Its ring must not be confirmed again: that node may have given
     * the ring's next versions to other changes, so they would not outrank its copy.
     */
    boolean isOutdated(RingVotes votes, Collection<Member> members) {
        return votes.cast().keySet().stream()
                .filter(node -> departures.getOrDefault(node, NOTHING) == votes.ring())
                .anyMatch(node -> members.stream().noneMatch(member -> member.nodeId() == node));
    }

    /** Returns whether this node has yet to send this ring, and notes that it does. */
    boolean mustSend(long ring) {
        boolean changed = ring != sent;
        sent = ring;
        overdue &= !changed;
        return changed;
    }

    /** Adds a member's confirmation. Returns the ring if all members now confirm it for the first time, otherwise 0. */
    long add(Member sender, long ring, Collection<Member> members) {
        rings.put(sender, ring);
        boolean agreed =
                ring != confirmed && members.stream().allMatch(member -> rings.getOrDefault(member, 0L) == ring);
        if (!agreed) {
            return 0;
        }
        members.forEach(member -> departures.remove(member.nodeId()));
        confirmed = ring;
        overdue = false;
        return ring;
    }

    void timedOut() {
        overdue = confirmed == 0;
    }

    /** Returns whether changes need a branch, because a member has not confirmed in time, or disagrees. */
    boolean isOverdue() {
        return overdue && standingVersion == 0;
    }

    /**
     * Notes that a majority has stored a raised version. That outlasts a join, so writers need not wait for the new member. Safe: a new ring
     * number is needed only to outrank another continuation of this copy, and there is none until a member that has the copy leaves.
     */
    void stored(long raisedVersion) {
        standingVersion = raisedVersion;
    }

    /** Requires a new confirmation before further changes are acknowledged. */
    void revoke() {
        standingVersion = 0;
    }

    long standingVersion() {
        return standingVersion;
    }

    /** Returns whether a member other than this one has confirmed a ring. */
    boolean isClaimedByOthers(Member self) {
        return rings.entrySet().stream()
                .anyMatch(claim -> claim.getValue() > 0 && !claim.getKey().equals(self));
    }

    /** Returns whether each of these members has sent a confirmation, with or without a ring. */
    boolean hasAll(Collection<Member> members) {
        return rings.keySet().containsAll(members);
    }
}
