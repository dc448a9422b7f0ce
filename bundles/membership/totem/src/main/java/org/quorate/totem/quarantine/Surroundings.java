package org.quorate.totem.quarantine;

import java.util.Collection;
import java.util.List;
import org.quorate.totem.frame.Frame;

/** What the quarantine needs from the rest of the node. No method calls back into the quarantine. */
public interface Surroundings {
    /** Returns the sequence of the ring that is installed or being formed. */
    long ringSequence();

    /** Returns the members of that ring. */
    List<Integer> members();

    /** Returns whether that ring is operational. */
    boolean isOperational();

    /** Returns whether a ring of these nodes would be quorate. */
    boolean hasQuorum(Collection<Integer> nodes);

    /** Returns whether a quorum device would make these nodes quorate. */
    default DeviceBacking deviceBacking(Collection<Integer> nodes) {
        return DeviceBacking.NONE;
    }

    /** Reports, after a change, the losses of large packets that stall the ring and have not led to an eviction. */
    default void stalledBy(List<PacketLoss> losses) {}

    /** Sends a frame to another node. */
    void send(int node, Frame frame);

    /** Declares a node failed, if it is a member or a candidate. */
    void evict(int node, String reason);

    /** Announces that this node leaves, and forms a ring of its own. */
    void withdraw(String reason);

    /** Asks for a ring sequence number to be stored, and for {@link Quarantine#reserved} afterwards. */
    void reserve(long sequence);

    /** Asks for {@link Quarantine#tick} at a time. */
    void schedule(long deadlineNanos);

    /** Reports all quarantined nodes after a change. */
    void changed(List<Quarantined> nodes);
}
