package org.quorate.totem.frame;

import java.util.List;

/**
 * A sign of life from a member of a ring. It is sent only in rings whose members all {@linkplain Multicast#supportsHeartbeats support} it.
 *
 * @param silent the members from which the sender has received nothing in the current roll call
 */
public record Heartbeat(int sender, RingId ring, Kind kind, List<Integer> silent) implements Frame {
    /** What the sender asks of the receiver. The ordinals are the codes on the wire. */
    public enum Kind {
        /** Nothing. */
        PLAIN,
        /** Answer with one heartbeat. */
        QUERY,
        /** Send heartbeats to all members, for as long as these requests continue. */
        ROLL_CALL,
        /** Rely on the token timeout for a while, because the sender replaces its transport. */
        SUSPEND
    }
}
