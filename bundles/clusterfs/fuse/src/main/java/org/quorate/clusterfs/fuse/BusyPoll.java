package org.quorate.clusterfs.fuse;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Polls for the next request briefly before the first reader sleeps. That request usually arrives within microseconds, and waking an idle
 * processor takes longer than serving it, especially in a virtual machine. Not thread safe.
 *
 * <p>The poll yields to other threads. A request wakes a sleeping reader but not one that has yielded, so polling pauses on a busy machine.
 */
final class BusyPoll {
    /** A reader that loses the processor for longer than this indicates a busy machine. */
    private static final long DISPLACED_NANOS = Duration.ofMillis(1).toNanos();

    /** Polling pauses for this multiple of the time that the reader was displaced, which bounds the delay for callers. */
    private static final int PAUSE_FACTOR = 20;

    /** Maximum undisturbed time that is credited against a pause, so that an occasional garbage collection does not stop polling. */
    private static final long CREDIT_NANOS = Duration.ofMillis(400).toNanos();

    private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

    private final long limitNanos;
    private final LongSupplier nanos;
    private long pausedUntilNanos;

    BusyPoll(Duration limit, LongSupplier nanos) {
        this.limitNanos = limit.toNanos();
        this.nanos = nanos;
        this.pausedUntilNanos = nanos.getAsLong();
    }

    /**
     * Returns when a request is available or when the reader should sleep.
     *
     * @param changing whether a caller waits for a change. The reader then sleeps, because the change needs the processor.
     */
    void await(BooleanSupplier request, boolean changing) {
        long began = nanos.getAsLong();
        if (!changing && began - pausedUntilNanos >= 0) {
            poll(request, began);
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // nothing but speed depends on the scheduler
    private void poll(BooleanSupplier request, long began) {
        long took = 0;
        while (took < limitNanos && !request.getAsBoolean()) {
            Thread.yield();
            took = nanos.getAsLong() - began;
        }
        if (took > limitNanos + DISPLACED_NANOS) {
            long served = Math.min(began - pausedUntilNanos, CREDIT_NANOS);
            pausedUntilNanos = began + took + Math.min(PAUSE_FACTOR * took - served, MAX_PAUSE_NANOS);
        }
    }
}
