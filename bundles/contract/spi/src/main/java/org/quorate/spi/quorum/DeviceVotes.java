package org.quorate.spi.quorum;

import org.osgi.annotation.versioning.ProviderType;
import org.quorate.ring.RingId;

/**
 * Accepts the votes of a QDevice on this node. The quorum provider registers this service. Call it only on threads that
 * may block. The votes of a bundle are withdrawn when it releases the service.
 */
@ProviderType
public interface DeviceVotes {
    /** Describes the decision of a QDevice about a ring. */
    enum Opinion {
        /** The device is not responding. */
        SILENT,
        /** The device has not decided yet. */
        UNDECIDED,
        /** The device does not vote for the ring. */
        AGAINST,
        /** The device votes for the ring. */
        FOR
    }

    /**
     * Applies the decision to the vote tally. If the node is now in a different ring, the decision is ignored and the
     * device must decide again.
     *
     * @return whether the call was processed; if false, a QNetd server that withdrew its vote must not yet give it to
     *     another partition
     */
    boolean say(Opinion opinion, RingId ring) throws InterruptedException;

    /**
     * Votes for a ring until a deadline. The provider then treats the device as {@link Opinion#SILENT}, even if the
     * caller hangs. A later call replaces the deadline.
     *
     * @param deadlineNanos a value of {@link System#nanoTime}
     * @return whether the call was processed; a provider that cannot expire votes returns false
     */
    default boolean lease(RingId ring, long deadlineNanos) throws InterruptedException {
        return false;
    }

    /** Unregisters the QDevice of this node. */
    void leave();
}
