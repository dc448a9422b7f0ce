package org.quorate.node.lifecycle;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Locks by name, which any thread may release. They are not reentrant. Thread safe. */
public final class NamedLocks {
    private final Set<String> held = new HashSet<>();

    NamedLocks() {}

    /** Returns true when the caller holds the lock, or false after the timeout. */
    public synchronized boolean acquire(String name, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!held.add(name)) {
            long left = deadline - System.nanoTime();
            if (left <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
        return true;
    }

    /** Releases a lock. */
    public synchronized void release(String name) {
        held.remove(name);
        notifyAll();
    }
}
