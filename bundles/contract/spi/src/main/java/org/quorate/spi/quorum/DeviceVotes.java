package org.quorate.spi.quorum;

import org.osgi.annotation.versioning.ProviderType;
import org.quorate.ring.RingId;

/** Where a quorum device casts its votes on this node; a service of whoever counts them. Called on threads that may wait. */
@ProviderType
public interface DeviceVotes {
    /** What a device says of a ring. */
    enum Opinion {
        /** It is not heard from. */
        SILENT,
        /** It has not decided. */
        UNDECIDED,
        /** It does not vote for the ring. */
        AGAINST,
        /** It votes for the ring. */
        FOR
    }

    /**
     * Counts, unless the node is in another ring: then the device has to decide about that.
     *
     * @return whether it is so; if not, an arbiter that has taken its vote back must not give it to others yet
     */
    boolean say(Opinion opinion, RingId ring) throws InterruptedException;

    /** This node has no device any more. */
    void leave();
}
