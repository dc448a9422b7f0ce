package org.quorate.history.service;

import java.util.concurrent.TimeUnit;

/**
 * Lets those have the processor for whom somebody waits; else they get it after a whole time slice. A low priority would do that, too, but
 * starve the history on a busy machine. Used by one thread.
 */
final class Courtesy {
    /** About what one hop of the token takes. */
    private static final long IN_A_ROW_NANOS = TimeUnit.MICROSECONDS.toNanos(50);

    /** A batch is delayed by so much at most. */
    private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private long beganNanos;
    private long gaveWayNanos;

    /** A batch begins. */
    void begin() {
        beganNanos = System.nanoTime();
        gaveWayNanos = beganNanos;
    }

    /** To be called often. */
    @SuppressWarnings("ThreadPriorityCheck") // nothing but speed depends on the scheduler
    void giveWay() {
        long now = System.nanoTime();
        if (now - gaveWayNanos > IN_A_ROW_NANOS && now - beganNanos < MAX_NANOS) {
            Thread.yield();
            gaveWayNanos = System.nanoTime();
        }
    }
}
