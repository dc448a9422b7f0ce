package org.quorate.quorum.disk.lease;

import java.util.OptionalLong;
import java.util.Set;

/**
 * Whether this node may count the vote of the disk, and why.
 *
 * @param ring the ring to which the decision applies
 * @param leaseNanos present if the vote counts; it does so until this time of the node's monotonic clock
 * @param nodes the nodes to which the reason refers
 */
public record Decision(Ring ring, OptionalLong leaseNanos, Reason reason, Set<Integer> nodes) {
    /** The reason for a decision. */
    public enum Reason {
        /** All nodes are present, so there is no rival. */
        COMPLETE,
        /** This partition ranks first, and no other one claims the vote. */
        WON,
        /** The last read or write failed, or there has been none. */
        NO_ACCESS,
        /** The writes of the named nodes do not appear on this disk. */
        DIFFERENT_DISK,
        /** The node has not seen a majority use this disk. */
        UNVERIFIED,
        /** The partition would not be quorate with the vote. */
        TOO_SMALL,
        /** The node is quarantined, and leaves the vote to the other nodes. */
        BARRED,
        /** A node has not yet reported its new membership or its heuristics, and has not timed out. */
        UNSETTLED,
        /** The named nodes may still hold a lease. */
        LEASED,
        /** The named partition wins, because a heuristic or disk access fails in this one. */
        LOST_BY_HEURISTICS,
        /** The named partition has more votes. */
        LOST_BY_SIZE,
        /** The named partition already holds the vote. */
        LOST_TO_HOLDER,
        /** The named partition has the lowest node id. */
        LOST_BY_NODE_ID;

        /** Returns whether another partition ranks higher. */
        public boolean isLost() {
            return this == LOST_BY_HEURISTICS
                    || this == LOST_BY_SIZE
                    || this == LOST_TO_HOLDER
                    || this == LOST_BY_NODE_ID;
        }
    }
}
