package org.quorate.config.replicated;

import java.time.Duration;

/** Waits for states of the ring and of other nodes, which cause no event here. */
final class Polling {
    private static final Duration INTERVAL = Duration.ofMillis(50);

    interface Condition {
        boolean holds() throws InterruptedException;
    }

    private Polling() {}

    /** Returns whether the condition has come to hold in time. */
    static boolean await(Duration timeout, Condition condition) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() - deadline >= 0) {
                return false;
            }
            Thread.sleep(INTERVAL);
        }
        return true;
    }
}
