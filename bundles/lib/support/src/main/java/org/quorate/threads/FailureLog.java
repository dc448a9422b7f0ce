package org.quorate.threads;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;

/** Logs the failures of one task. A failure that repeats is logged once a minute, so that it does not flood the log. */
final class FailureLog {
    private static final Logger LOG = System.getLogger(Supervised.class.getName());
    private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final String consequence;
    private String last = "";
    private long lastNanos;

    FailureLog(String consequence) {
        this.consequence = consequence;
    }

    synchronized void report(Throwable failure) {
        var text = failure.toString();
        long now = System.nanoTime();
        if (text.equals(last) && now - lastNanos < REPEAT_NANOS) {
            return;
        }
        last = text;
        lastNanos = now;
        LOG.log(
                Level.ERROR,
                "thread " + Thread.currentThread().getName() + " failed: " + text + "; " + consequence
                        + ". Report this defect with the log",
                failure);
    }
}
