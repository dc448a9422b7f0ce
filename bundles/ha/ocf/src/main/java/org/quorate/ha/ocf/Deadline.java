package org.quorate.ha.ocf;

import java.time.Duration;

/** The end of a call that runs several actions. */
record Deadline(long nanos) {
    static Deadline after(Duration timeout) {
        return new Deadline(System.nanoTime() + timeout.toNanos());
    }

    /** Returns the remaining time, which is negative after the deadline. */
    Duration left() {
        return Duration.ofNanos(nanos - System.nanoTime());
    }

    /** Returns the timeout of an action, or the remaining time if that is shorter. */
    Duration limit(Duration timeout) {
        var left = left();
        return left.compareTo(timeout) < 0 ? left : timeout;
    }
}
