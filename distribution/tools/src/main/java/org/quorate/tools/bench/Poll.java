package org.quorate.tools.bench;

import java.time.Duration;
import org.quorate.launcher.StartException;

/** Waits for a state of the cluster. */
final class Poll {
    private static final Duration INTERVAL = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** A state to wait for. */
    interface Condition {
        boolean holds() throws StartException, InterruptedException;
    }

    private Poll() {}

    /**
     * Returns as soon as the condition holds.
     *
     * @param what describes the condition for the error message
     */
    static void until(String what, Condition condition) throws StartException, InterruptedException {
        until(what, INTERVAL, TIMEOUT, condition);
    }

    static void until(String what, Duration interval, Duration timeout, Condition condition)
            throws StartException, InterruptedException {
        long beganNanos = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - beganNanos > timeout.toNanos()) {
                throw StartException.environment("timed out after " + timeout.toSeconds() + " s waiting until " + what
                        + "; see the logs of the nodes");
            }
            Thread.sleep(interval);
        }
    }
}
