package org.quorate.integration.nodes;

import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/**
 * Polls a condition until it holds or a timeout expires. The interval grows with the time waited and with the duration of a poll, because a
 * poll may start a JVM, which competes for the processors with the nodes that the test waits for. The cause of the error is a
 * {@link TimeoutException}, by which {@code .ci/run} tells a timeout from a failed assertion.
 */
public final class Await {
    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final long MIN_STEP_NANOS = 20_000_000;
    private static final long MAX_STEP_NANOS = 1_000_000_000;

    /** So many times as long as the next step it has waited already. */
    private static final int PATIENCE = 20;

    /** The pause after a poll, as a multiple of its duration. */
    private static final int PAUSE_FACTOR = 3;

    /** Something that becomes so; what it throws counts as "not yet". */
    @FunctionalInterface
    public interface Condition {
        boolean holds() throws Exception;
    }

    /** A text that is to be another one. */
    @FunctionalInterface
    public interface Text {
        String read() throws Exception;
    }

    private Await() {}

    public static void until(String what, Condition condition) {
        within(BOUND, what, condition);
    }

    /** Until a text has the pattern somewhere; a line does not end it. */
    public static void match(String pattern, Text text) {
        var found = Pattern.compile(pattern, Pattern.DOTALL);
        until(pattern, () -> {
            var now = text.read();
            if (found.matcher(now).find()) {
                return true;
            }
            throw new IllegalStateException(now); // to be told if it stays so
        });
    }

    /** With a bound of its own. */
    public static void within(Duration bound, String what, Condition condition) {
        long begun = System.nanoTime();
        long end = begun + bound.toNanos();
        String last = "";
        while (System.nanoTime() - end < 0) {
            long looked = System.nanoTime();
            try {
                if (condition.holds()) {
                    return;
                }
            } catch (Exception e) {
                last = " (" + e + ")";
            }
            long now = System.nanoTime();
            long step = Math.max((now - begun) / PATIENCE, PAUSE_FACTOR * (now - looked));
            LockSupport.parkNanos(Math.clamp(step, MIN_STEP_NANOS, MAX_STEP_NANOS));
        }
        throw new AssertionError("waited " + bound.toSeconds() + " s until " + what + last, new TimeoutException());
    }
}
