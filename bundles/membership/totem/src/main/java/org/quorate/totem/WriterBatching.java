package org.quorate.totem;

import java.util.concurrent.TimeUnit;

/**
 * Batches local writers that each wait for an acknowledgement. Writers that were acknowledged together soon write again, so the token can
 * wait for all of them. On few cores this saves rotations that compete with the writers; on many cores it may add latency. The policy
 * therefore times both modes periodically and uses the faster one.
 */
final class WriterBatching {
    /** Acknowledgements that are timed together. */
    private static final int ACKS_PER_TRIAL = 64;

    /** Trials per mode. The modes alternate so that a slow period affects both. The fastest trial counts, as pauses only add time. */
    private static final int TRIALS = 4;

    /** Consecutive trials of one mode; the writers need the first one to fall into step. */
    private static final int IN_A_ROW = 2;

    /** Trials from one comparison to the next while batching is on. */
    private static final int ROUND = 256;

    /** The same while batching is off. It is shorter, because a wrong choice halves the rate and a comparison costs little. */
    private static final int UNBATCHED_ROUND = 64;

    /** Token departures after which writers that never arrived in time are no longer expected. */
    private static final int ABSENCE_WINDOW = 16;

    /** A longer pause between acknowledgements restarts the trial. */
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Writers that have submitted since the token left. */
    private int queued;

    /** Writers whose messages have left and are not yet acknowledged. */
    private int inFlight;

    /** Writers that were acknowledged and are expected to write again. */
    private int expected;

    /** The minimum of {@link #expected} at the departures of the current window. */
    private int absent = Integer.MAX_VALUE;

    private int departures;

    private boolean batches;
    private int trial;
    private long unbatchedNanos;
    private long batchedNanos;
    private int acks;
    private long beganNanos;
    private long lastAckNanos;

    /** Records writers that submitted a message and wait for its acknowledgement. */
    void submitted(int writers) {
        queued += writers;
        expected = Math.max(0, expected - writers);
    }

    /** Records writers whose messages have already left with the token. */
    void alreadySent(int writers) {
        inFlight += writers;
        expected = Math.max(0, expected - writers);
    }

    /**
     * Records the start of a write. If other writers are in flight, this is an additional one; otherwise writers that take turns at a lock
     * would count as a single writer.
     */
    void writeBegins() {
        expected = inFlight > 0 ? Math.max(expected, 1) : expected;
    }

    /** Records the departure of the token, and stops expecting writers that were absent for a whole window. */
    void tokenLeaves() {
        inFlight += queued;
        queued = 0;
        if (!batches) {
            return;
        }
        absent = Math.min(absent, expected);
        departures++;
        if (departures == ABSENCE_WINDOW) {
            expected -= absent;
            absent = Integer.MAX_VALUE;
            departures = 0;
        }
    }

    /** Records that all members have received the messages in flight. */
    void acknowledged(long now) {
        if (inFlight > 0) {
            time(inFlight, now);
            expected += inFlight;
            inFlight = 0;
        }
    }

    /** Forgets all writers when the ring ends. */
    void reset() {
        queued = 0;
        inFlight = 0;
        expected = 0;
    }

    /** Returns whether the token should wait for more writers. */
    boolean isIncomplete(long now) {
        return batches && queued > 0 && expected > 0 && now - lastAckNanos < IDLE_NANOS;
    }

    private void time(int writers, long now) {
        boolean alone = queued + writers + expected == 1; // both modes are equal for one writer
        if (alone || now - lastAckNanos > IDLE_NANOS) {
            acks = 0;
            beganNanos = now;
        } else {
            acks += writers;
        }
        lastAckNanos = now;
        if (acks < ACKS_PER_TRIAL) {
            return;
        }
        long each = (now - beganNanos) / acks;
        boolean compares = trial < 2 * TRIALS;
        if (compares && batches) {
            batchedNanos = trial == IN_A_ROW ? each : Math.min(batchedNanos, each);
        } else if (compares) {
            unbatchedNanos = trial == 0 ? each : Math.min(unbatchedNanos, each);
        }
        trial = (trial + 1) % (batches ? ROUND : UNBATCHED_ROUND);
        batches = trial < 2 * TRIALS ? trial / IN_A_ROW % 2 == 1 : batchedNanos < unbatchedNanos - unbatchedNanos / 16;
        acks = 0;
        beganNanos = now;
    }
}
