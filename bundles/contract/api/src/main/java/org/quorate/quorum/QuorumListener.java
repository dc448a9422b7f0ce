package org.quorate.quorum;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;
import org.quorate.ring.RingId;

/**
 * Receives each new vote tally. Register it as a whiteboard service; it is called once with the current tally when it
 * is discovered.
 */
@ConsumerType
public interface QuorumListener {
    /**
     * Reports a changed vote tally. Must not block. A plugin's listener is called in order on a thread of its own; a
     * built-in one may be called on the ring thread.
     */
    void quorumChanged(QuorumStatus status);

    /**
     * Reports a new ring before its votes are counted. A QDevice client must not wait for the tally, because corosync members delay it
     * until their device has decided. Called like {@link #quorumChanged}, if this node counts the votes itself. Does nothing by default.
     */
    default void ringForming(RingId ring, List<Integer> members) {}

    /**
     * Reports that in the tally which follows, the quorum device is reachable and has not decided about the ring. The tally alone does not
     * distinguish that from a rejection. Called like {@link #quorumChanged}, if this node counts the votes itself. Does nothing by default.
     */
    default void deviceUndecided() {}
}
