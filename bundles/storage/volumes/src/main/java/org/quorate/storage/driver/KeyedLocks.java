package org.quorate.storage.driver;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Provides one lock per name on this node. Thread safe; not reentrant. */
public final class KeyedLocks {
    private final Set<String> held = new HashSet<>();

    /** Creates the locks, all free. */
    public KeyedLocks() {}

    /** Returns whether the lock was acquired within the timeout. */
    public synchronized boolean acquire(String name, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!held.add(name)) {
            long remaining = deadline - System.nanoTime();
            if (remaining <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, remaining);
        }
        return true;
    }

    /** Releases a lock. */
    public synchronized void release(String name) {
        held.remove(name);
        notifyAll();
    }
}
