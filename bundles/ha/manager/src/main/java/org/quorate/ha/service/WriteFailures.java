package org.quorate.ha.service;

import java.time.Duration;

/**
 * Decides how long HA retries after I/O errors. A node that cannot write stays a member, so it cannot be fenced until it
 * exits. Thread safe.
 */
final class WriteFailures {
    static final Duration LIMIT = Duration.ofSeconds(30);

    /** HA retries every second, and a write is decided within ten seconds. A longer gap means that the disk has recovered. */
    private static final Duration GAP = Duration.ofSeconds(15);

    private boolean failing;
    private long firstNanos;
    private long lastNanos;

    /** Records an error, and returns for how long writes have been failing; zero for the first error of a series. */
    synchronized Duration failed(long nowNanos) {
        if (!failing || nowNanos - lastNanos > GAP.toNanos()) {
            failing = true;
            firstNanos = nowNanos;
        }
        lastNanos = nowNanos;
        return Duration.ofNanos(nowNanos - firstNanos);
    }
}
