package org.quorate.events.timeline;

import java.util.concurrent.TimeUnit;

/** Counts the signs that a node may have new events, and wakes the feeds. Thread safe. */
public final class Changes {
    private long count;

    /** Wakes the feeds. Does not block. */
    public synchronized void signal() {
        count++;
        notifyAll();
    }

    /** Returns the count as soon as it differs from a known one, or when the timeout expires. */
    synchronized long await(long known, long timeoutNanos) throws InterruptedException {
        long deadline = System.nanoTime() + timeoutNanos;
        for (long left = timeoutNanos; count == known && left > 0; left = deadline - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return count;
    }
}
