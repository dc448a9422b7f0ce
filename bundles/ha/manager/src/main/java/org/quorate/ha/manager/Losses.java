package org.quorate.ha.manager;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Since when nodes are in no ring with a quorum, as a member of one knows it.
 *
 * @param ring sequence of the last that this node was in
 * @param quorate whether that had a quorum: without one others may have gone on with those that it has lost
 * @param beganNanos since when it is so
 * @param members of the ring
 * @param lostNanos when those that were members left
 */
public record Losses(long ring, boolean quorate, long beganNanos, Set<Integer> members, Map<Integer, Long> lostNanos) {
    /** Of a node that has heard of no ring. */
    public static final Losses UNKNOWN = new Losses(0, false, 0, Set.of(), Map.of());

    /** By which the sequence of a ring is higher than that of the one before it. */
    private static final long STEP = 4;

    /** Takes copies. */
    public Losses {
        members = Set.copyOf(members);
        lostNanos = Map.copyOf(lostNanos);
    }

    /** After the next ring, or another count of its votes. If there may have been a ring between, somebody who was lost may have been in it. */
    public Losses next(long nextRing, boolean nowQuorate, Set<Integer> nowMembers, long nowNanos) {
        boolean follows = nextRing == ring || nextRing == ring + STEP;
        if (!nowQuorate || !quorate || !follows) {
            return new Losses(nextRing, nowQuorate, nowNanos, nowMembers, Map.of());
        }
        var lost = new HashMap<>(lostNanos);
        members.forEach(node -> lost.put(node, nowNanos));
        lost.keySet().removeAll(nowMembers);
        return new Losses(nextRing, true, beganNanos, nowMembers, lost);
    }

    /** For how long a node is certainly lost; nothing if it is a member. */
    public Duration of(int node, long nowNanos) {
        return quorate && !members.contains(node)
                ? Duration.ofNanos(nowNanos - lostNanos.getOrDefault(node, beganNanos))
                : Duration.ZERO;
    }
}
