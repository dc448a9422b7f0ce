package org.quorate.totem;

import java.util.concurrent.TimeUnit;

/**
 * How soon this node says the next thing once what it said has its answer. Programs that make one change after the other do so within
 * a moment, and then the token may as well wait for it: on few cores, to go round in vain takes the processors from those who work.
 */
final class Turnaround {
    /** Longer than that nothing is expected. */
    private static final long MOMENT_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /** So often in a row it has to have been a moment. */
    private static final int OFTEN = 3;

    private long answeredNanos;
    private long meanNanos;
    private int quick;

    /** Nothing was said since the answer. */
    private boolean answered;

    /** Somebody waits for the answer, or did until now. */
    private boolean awaited;

    /** Somebody who was answered thinks. */
    private boolean due;

    /** A message comes; what comes beside others says nothing. */
    void speaks(long now) {
        if (!answered) {
            return;
        }
        answered = false;
        long took = now - answeredNanos;
        quick = took < MOMENT_NANOS ? quick + 1 : 0;
        meanNanos = quick <= 1 ? took : meanNanos + (took - meanNanos) / 4;
    }

    /** Somebody waits until all have what was said. */
    void awaited() {
        awaited = true;
        answered = false;
    }

    /**
     * The token goes on.
     *
     * @param said whether something new from here goes with it
     * @param awaits whether somebody here still waits until all have what was said
     */
    void passes(boolean said, boolean awaits, long now) {
        boolean isAnswer = awaited && !awaits;
        awaited = awaits;
        due = !said && !awaits;
        if (!due || isAnswer) {
            answered = !awaits;
            answeredNanos = now;
        }
    }

    /** Whether the next message is expected before that time. */
    boolean isDue(long before) {
        return due && quick >= OFTEN && answeredNanos + meanNanos < before;
    }

    /** The token has waited in vain. */
    void missed() {
        quick = 0;
    }
}
