package org.quorate.plugin.kit;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Waits for a condition by polling it, so that a test needs no fixed sleep. */
public final class Await {
    /** The timeout of the methods that take none. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Assertions that are expected to pass eventually. */
    @FunctionalInterface
    public interface Assertions {
        /** Throws while the expected state has not been reached. */
        void check() throws Exception;
    }

    private Await() {}

    /** Waits for at most {@link #DEFAULT_TIMEOUT} until the condition is true. */
    public static void until(String description, Callable<Boolean> condition) throws InterruptedException {
        until(description, DEFAULT_TIMEOUT, condition);
    }

    /**
     * Waits until the condition is true. An exception or a failed assertion counts as false.
     *
     * @throws AssertionError if the timeout expires; its cause is the last exception
     */
    public static void until(String description, Duration timeout, Callable<Boolean> condition)
            throws InterruptedException {
        long begun = System.nanoTime();
        @Nullable Throwable last;
        do {
            long polled = System.nanoTime();
            try {
                if (condition.call()) {
                    return;
                }
                last = null;
            } catch (InterruptedException e) {
                throw e;
            } catch (Exception | AssertionError e) {
                last = e;
            }
            // A poll may start a process. Pausing as long as it took leaves CPU time for the nodes.
            TimeUnit.NANOSECONDS.sleep(Math.clamp(System.nanoTime() - polled, MIN_PAUSE_NANOS, MAX_PAUSE_NANOS));
        } while (Duration.ofNanos(System.nanoTime() - begun).compareTo(timeout) < 0);
        throw new AssertionError(
                "timed out after " + timeout.toMillis() + " ms waiting until " + description
                        + (last == null ? "" : ": " + last.getMessage()),
                last);
    }

    /** Repeats the assertions for at most {@link #DEFAULT_TIMEOUT} until they pass. */
    public static void untilAsserted(Assertions assertions) throws InterruptedException {
        until("the assertions pass", () -> {
            assertions.check();
            return true;
        });
    }
}
