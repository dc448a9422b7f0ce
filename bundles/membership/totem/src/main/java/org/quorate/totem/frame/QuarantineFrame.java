package org.quorate.totem.frame;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A probe, its echo, or the notice of a quarantine. It is sent only to nodes that may {@linkplain Multicast#supportsQuarantine support} it.
 *
 * <p>In memory it is a {@link Report}, because programs may switch over the cases of {@link Frame}. The first list of that report holds 0,
 * which is no node ID, and the fields below. On the wire it has a type of its own, which releases 0.1.0 and 0.2.0 drop.
 *
 * @param code {@link #PROBE}, {@link #ECHO}, or {@link #FIRST_NOTICE} plus the cause
 * @param bytes the length on the wire, at least {@link #MIN_BYTES}
 * @param number identifies a probe; in a notice, the sequence of the sender's ring
 * @param node in a notice, the quarantined node; in an echo, flags that are 0 before release 0.4.0
 * @param time in a notice, the length of the probation in seconds; in an echo, the sum of the sender's timer delays in milliseconds
 */
public record QuarantineFrame(int sender, int code, int bytes, long number, int node, int time) {
    /** The code of a request for an echo. */
    public static final int PROBE = 0;

    /** The code of the reply to a probe, with the same length and number. */
    public static final int ECHO = 1;

    /** The lowest code of a notice. */
    public static final int FIRST_NOTICE = 2;

    /** The length without padding. */
    public static final int MIN_BYTES = 33;

    private static final int FIELDS = 7;

    /** Creates a probe. */
    public static QuarantineFrame probe(int sender, int bytes, long number) {
        return new QuarantineFrame(sender, PROBE, bytes, number, 0, 0);
    }

    /** Returns the content of a frame, or null if the frame is of another kind. */
    public static @Nullable QuarantineFrame of(Frame frame) {
        if (!(frame instanceof Report(int sender, var fields, var _))
                || fields.size() != FIELDS
                || fields.getFirst() != 0) {
            return null;
        }
        long number = Integer.toUnsignedLong(fields.get(3)) | fields.get(4).longValue() << Integer.SIZE;
        return new QuarantineFrame(sender, fields.get(1), fields.get(2), number, fields.get(5), fields.get(6));
    }

    /** Returns the reply of a node to this probe. */
    public QuarantineFrame echo(int replier, int delayMillis) {
        return new QuarantineFrame(replier, ECHO, bytes, number, 0, delayMillis);
    }

    /** Returns the frame with this content. */
    public Report toFrame() {
        var fields = List.of(0, code, bytes, (int) number, (int) (number >>> Integer.SIZE), node, time);
        return new Report(sender, fields, List.of());
    }
}
