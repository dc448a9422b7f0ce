package org.quorate.fence.redfish;

import java.time.Duration;
import org.quorate.fence.redfish.RedfishException.Kind;

/** The end of a call, on the scale of {@link System#nanoTime}. */
record Deadline(long nanos) {
    static Deadline after(Duration timeout) {
        return new Deadline(System.nanoTime() + timeout.toNanos());
    }

    Duration left() {
        return Duration.ofNanos(nanos - System.nanoTime());
    }

    /** Sleeps, and throws if the deadline passes meanwhile. */
    void pause(Duration pause) throws RedfishException, InterruptedException {
        var left = left();
        if (left.compareTo(pause) <= 0) {
            Thread.sleep(left);
            throw expired();
        }
        Thread.sleep(pause);
    }

    static RedfishException expired() {
        return new RedfishException(Kind.TIMEOUT, "the BMC did not respond in time");
    }
}
