package org.quorate.totem;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/** Measures for how long this node did not run, by the lateness of its timers. */
final class OwnStalls {
    /** An idle machine delays a timer by less than this. */
    private static final long MIN_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Timers reveal only a part of the stalls, and the next one may be longer. */
    private static final int GRACE_FACTOR = 2;

    private record Stall(long endedNanos, long nanos) {}

    private final Deque<Stall> recent = new ArrayDeque<>();
    private long recentNanos;
    private long totalNanos;
    private long countedUntilNanos = Long.MIN_VALUE;

    /** Records the lateness of a deadline, if it has passed. No period is counted twice. */
    void observe(long dueNanos, long now) {
        if (dueNanos <= now - MIN_NANOS && countedUntilNanos < now) {
            long nanos = now - Math.max(dueNanos, countedUntilNanos);
            countedUntilNanos = now;
            recent.addLast(new Stall(now, nanos));
            recentNanos += nanos;
            totalNanos += nanos;
        }
        while (!recent.isEmpty() && now - recent.getFirst().endedNanos() > WINDOW_NANOS) {
            recentNanos -= recent.removeFirst().nanos();
        }
    }

    /** Returns how much longer this node waits for others, because of the stalls that ended in the last 10 s. */
    long graceNanos() {
        return GRACE_FACTOR * recentNanos;
    }

    long totalNanos() {
        return totalNanos;
    }
}
