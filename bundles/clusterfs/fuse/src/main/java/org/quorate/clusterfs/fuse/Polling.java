package org.quorate.clusterfs.fuse;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Keeps the first reader awake for a moment after a request. The next mostly follows within microseconds, and to wake a processor that
 * has gone to rest takes longer than to answer, on a virtual machine several times. For one thread.
 *
 * <p>It gives way to whoever wants the processor. But a request does not bring back a reader that has given way, as it does one that sleeps;
 * so on a busy machine readers sleep.
 */
final class Polling {
    /** Who keeps the processor for longer is not just passing a change on. */
    private static final long DISPLACED_NANOS = Duration.ofMillis(1).toNanos();

    /** Nobody polls for so many times as long as a reader was displaced: that bounds the share of time that callers lose. */
    private static final int PAUSE_FACTOR = 20;

    /** So much of a pause can be served beforehand: a collection of memory now and then is no sign of a busy machine. */
    private static final long CREDIT_NANOS = Duration.ofMillis(400).toNanos();

    /** Who waits for a change asks again when the token has gone round, which takes so many times as long as a thought. */
    private static final int ROTATION_FACTOR = 5;

    private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

    /** After so many changes in a row that took longer than it polls, it sleeps through them, until one is quicker. */
    private static final int MOST_SLOW = 4;

    private final long limitNanos;
    private final LongSupplier nanos;
    private long pausedUntilNanos;
    private boolean awaitsChange;
    private long sinceNanos;
    private int slow;

    Polling(Duration limit, LongSupplier nanos) {
        this.limitNanos = limit.toNanos();
        this.nanos = nanos;
        this.pausedUntilNanos = nanos.getAsLong();
    }

    /**
     * Returns when there is a request, or when the reader had better sleep until there is one.
     *
     * @param changing whether a caller waits for a change
     */
    void await(BooleanSupplier request, boolean changing) {
        long began = nanos.getAsLong();
        awaitsChange = changing;
        sinceNanos = began;
        if (began - pausedUntilNanos >= 0 && !(changing && slow == MOST_SLOW)) {
            poll(request, began, changing ? ROTATION_FACTOR * limitNanos : limitNanos);
        }
    }

    /** The next request is there, whether the reader has slept until then or not. */
    void requested() {
        if (awaitsChange) {
            awaitsChange = false;
            boolean quick = nanos.getAsLong() - sinceNanos <= ROTATION_FACTOR * limitNanos;
            slow = quick ? 0 : Math.min(slow + 1, MOST_SLOW);
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // nothing but speed depends on the scheduler
    private void poll(BooleanSupplier request, long began, long mostNanos) {
        long took = 0;
        while (took < mostNanos && !request.getAsBoolean()) {
            Thread.yield();
            took = nanos.getAsLong() - began;
        }
        if (took > mostNanos + DISPLACED_NANOS) {
            long served = Math.min(began - pausedUntilNanos, CREDIT_NANOS);
            pausedUntilNanos = began + took + Math.min(PAUSE_FACTOR * took - served, MAX_PAUSE_NANOS);
        }
    }
}
