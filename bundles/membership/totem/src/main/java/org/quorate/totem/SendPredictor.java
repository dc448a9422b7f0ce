package org.quorate.totem;

import java.util.concurrent.TimeUnit;

/**
 * Predicts this node's next message from the gaps between acknowledgements and the messages that follow them. The token can wait for a
 * message that is due, which saves an empty rotation.
 */
final class SendPredictor {
    /** A longer gap resets the prediction. */
    private static final long MAX_GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /** Consecutive short gaps that a prediction requires. */
    private static final int MIN_SAMPLES = 3;

    private long acknowledgedNanos;
    private long meanNanos;
    private int shortGaps;

    /** No message was submitted since the last acknowledgement. */
    private boolean acknowledged;

    /** A caller waits for an acknowledgement, or did until this visit. */
    private boolean awaited;

    /** The last message is acknowledged, and the next one has not been sent. */
    private boolean due;

    /** Records a message. Only the first one after an acknowledgement is sampled. */
    void submitted(long now) {
        if (!acknowledged) {
            return;
        }
        acknowledged = false;
        long took = now - acknowledgedNanos;
        shortGaps = took < MAX_GAP_NANOS ? shortGaps + 1 : 0;
        meanNanos = shortGaps <= 1 ? took : meanNanos + (took - meanNanos) / 4;
    }

    /** Records that a caller waits for an acknowledgement. */
    void awaited() {
        awaited = true;
        acknowledged = false;
    }

    /**
     * Records that the token is ready to leave.
     *
     * @param sent whether new local messages accompany it
     * @param awaits whether a caller still waits for an acknowledgement
     */
    void tokenPasses(boolean sent, boolean awaits, long now) {
        boolean isAcknowledgement = awaited && !awaits;
        awaited = awaits;
        due = !sent && !awaits;
        if (!due || isAcknowledgement) {
            acknowledged = !awaits;
            acknowledgedNanos = now;
        }
    }

    /** Returns whether the next message is expected before the given time, in nanoseconds. */
    boolean isDue(long before) {
        return due && shortGaps >= MIN_SAMPLES && acknowledgedNanos + meanNanos < before;
    }

    /** Resets the prediction after the token waited and no message arrived. */
    void waitExpired() {
        shortGaps = 0;
    }
}
