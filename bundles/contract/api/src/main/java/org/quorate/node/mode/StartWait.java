package org.quorate.node.mode;

import java.time.Duration;

/** Waits for the launcher, which starts the core of a node first, then its other services, and its network servers last. */
public final class StartWait {
    /** System property that is true until all built-in bundles have started. The framework itself is already active then. */
    public static final String STARTING = "quorate.starting";

    /** System property that is true until all built-in bundles but the network servers have started. */
    public static final String STARTING_SERVICES = "quorate.starting.services";

    private static final Duration POLL = Duration.ofMillis(50);

    private StartWait() {}

    /** Returns true when the services have started, or false after the timeout. */
    public static boolean forServices(Duration timeout) throws InterruptedException {
        long begun = System.nanoTime();
        while (Boolean.getBoolean(STARTING_SERVICES)) {
            if (System.nanoTime() - begun >= timeout.toNanos()) {
                return false;
            }
            Thread.sleep(POLL);
        }
        return true;
    }

    /** Returns when the network servers have started too. */
    public static void forAllBundles() throws InterruptedException {
        while (Boolean.getBoolean(STARTING)) {
            Thread.sleep(POLL);
        }
    }
}
