package org.quorate.tools.bench;

import java.time.Duration;
import org.quorate.launcher.StartException;

/** Waits for a state of the cluster. */
final class Poll {
    private static final Duration INTERVAL = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** A state to wait for. */
    interface Condition {
        boolean holds() throws StartException;
    }

    private Poll() {}

    /**
     * Returns as soon as the condition holds.
     *
     * @param what describes the condition for the error message
     */
    static void until(String what, Condition condition) throws StartException, InterruptedException {
        long beganNanos = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - beganNanos > TIMEOUT.toNanos()) {
                throw StartException.environment("timed out after " + TIMEOUT.toSeconds() + " s waiting until " + what
                        + "; see the logs of the nodes");
            }
            Thread.sleep(INTERVAL);
        }
    }
}
