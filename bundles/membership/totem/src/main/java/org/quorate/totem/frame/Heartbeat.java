package org.quorate.totem.frame;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A sign of life from a member of a ring. It is sent only in rings whose members all {@linkplain Multicast#supportsHeartbeats support} it.
 *
 * <p>It is sent as a {@link Report}, because programs may switch over the cases of {@link Frame}. The first list of that report holds 0,
 * which is no node ID, the kind, and the ring: its representative, and the low and the high half of its sequence.
 *
 * @param silent the members from which the sender has received nothing in the current roll call
 */
public record Heartbeat(int sender, RingId ring, Kind kind, List<Integer> silent) {
    private static final int HEADER_FIELDS = 5;
    private static final List<Kind> KINDS = List.of(Kind.values());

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

    /** Returns the heartbeat that a frame contains, or null if it contains none. */
    public static @Nullable Heartbeat of(Frame frame) {
        if (!(frame instanceof Report(int sender, var header, var silent))
                || header.size() != HEADER_FIELDS
                || header.getFirst() != 0) {
            return null;
        }
        int kind = header.get(1);
        var ring = new RingId(
                header.get(2),
                Integer.toUnsignedLong(header.get(3)) | header.get(4).longValue() << Integer.SIZE);
        return kind >= 0 && kind < KINDS.size() ? new Heartbeat(sender, ring, KINDS.get(kind), silent) : null;
    }

    /** Returns the frame that contains this heartbeat. */
    public Report toFrame() {
        long sequence = ring.sequence();
        var header = List.of(
                0, KINDS.indexOf(kind), ring.representative(), (int) sequence, (int) (sequence >>> Integer.SIZE));
        return new Report(sender, header, silent);
    }
}
