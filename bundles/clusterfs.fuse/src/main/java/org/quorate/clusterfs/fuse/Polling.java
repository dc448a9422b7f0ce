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

    private final long limitNanos;
    private final LongSupplier nanos;
    private long pausedUntilNanos;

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
        if (began - pausedUntilNanos >= 0) {
            poll(request, began, changing ? ROTATION_FACTOR * limitNanos : limitNanos);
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
