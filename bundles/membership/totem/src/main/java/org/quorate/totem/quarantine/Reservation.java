package org.quorate.totem.quarantine;

import org.quorate.totem.frame.CommitToken;
import org.quorate.totem.frame.Frame;
import org.quorate.totem.frame.Join;
import org.quorate.totem.frame.MergeDetect;
import org.quorate.totem.frame.Multicast;

/**
 * Keeps the stored ring sequence number ahead of the ones in use, so that a new ring does not wait for the disk. Frames that would lead
 * to a ring beyond the stored number are dropped until a higher one is stored.
 */
final class Reservation {
    /** Enough for 256 rings. A node that restarts after a crash skips the unused part. */
    static final long AHEAD = 1024;

    /** Leaves numbers for the ring that a frame leads to, and for a ring of this node alone. */
    private static final long MARGIN = 16;

    /** The ring does not believe a larger step either. */
    private static final long MAX_STEP = 1L << 44;

    private static final long MAX_PLAUSIBLE_STEP = 16 * AHEAD;

    private final Surroundings surroundings;

    /** Unlimited if the host makes no reservations, and stores each number when it is used. */
    private long stored = Long.MAX_VALUE;

    private long requested = Long.MAX_VALUE;
    private long needed;

    Reservation(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    void reserved(long sequence) {
        requested = stored == Long.MAX_VALUE ? sequence : Math.max(requested, sequence);
        stored = sequence;
    }

    /** Returns whether the ring may have the frame, and renews the reservation when half of it is used. */
    boolean admits(Frame frame) {
        long sequence = switch (frame) {
            case Join join -> join.ringSequence();
            case CommitToken commit ->
                surroundings.isOperational() ? 0 : ifLater(commit.ring().sequence());
            case MergeDetect detect -> ifPlausible(detect.ring().sequence());
            case Multicast multicast -> ifPlausible(multicast.ring().sequence());
            default -> 0;
        };
        long believed = sequence - MAX_STEP > stored ? stored + MAX_STEP : sequence;
        renewFor(believed);
        if (sequence + MARGIN <= stored) {
            return true;
        }
        needed = Math.max(needed, believed + MARGIN);
        return false;
    }

    /** The ring takes no number from such a frame, so a stray one must not use up numbers. A real sender follows it with a join. */
    private long ifPlausible(long sequence) {
        return sequence - MAX_PLAUSIBLE_STEP > stored ? 0 : ifLater(sequence);
    }

    private long ifLater(long sequence) {
        return sequence > surroundings.ringSequence() ? sequence : 0;
    }

    void renewFor(long sequence) {
        if (sequence + AHEAD / 2 > requested) {
            requested = sequence + AHEAD;
            surroundings.reserve(requested);
        }
    }

    /** Returns whether a frame was dropped for a number that is still not stored. */
    boolean isExhausted() {
        return needed > stored;
    }
}
