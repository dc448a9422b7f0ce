package org.quorate.group.host;

import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.quorate.totem.DetectionStatus;

/** Logs false exclusions, the changes of the heartbeat timeout that they cause, and the stalls of this node. Used by the ring thread. */
final class DetectionLog {
    /** Stalls are summed over this period, and logged at most once in it. */
    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final long MIN_STALLED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final BiConsumer<Level, String> log;
    private @Nullable DetectionStatus last;
    private long periodBeganNanos;
    private long stalledBeforeNanos;
    private boolean stallLogged;

    DetectionLog(BiConsumer<Level, String> log) {
        this.log = log;
    }

    void update(DetectionStatus status, long now) {
        if (last == null) {
            beginPeriod(status, now);
        } else {
            logTimeout(last, status);
            logStalls(status, now);
        }
        last = status;
    }

    private void logTimeout(DetectionStatus before, DetectionStatus status) {
        if (status.falseExclusions() > before.falseExclusions()) {
            log.accept(
                    Level.WARNING,
                    "node " + Integer.toUnsignedString(status.lastExcluded())
                            + " was excluded although it was alive; the heartbeat timeout is now "
                            + millis(status.baseTimeoutNanos()) + "; check that node's load, swap and links");
        } else if (status.baseTimeoutNanos() < before.baseTimeoutNanos()) {
            log.accept(Level.INFO, "the heartbeat timeout is back at " + millis(status.baseTimeoutNanos()));
        }
    }

    private void logStalls(DetectionStatus status, long now) {
        long stalledNanos = status.stalledNanos() - stalledBeforeNanos;
        if (!stallLogged && stalledNanos >= MIN_STALLED_NANOS) {
            stallLogged = true;
            log.accept(
                    Level.INFO,
                    "this node has stalled for " + millis(stalledNanos)
                            + ", so it waits longer before it declares others failed; check its load and swap");
        }
        if (now - periodBeganNanos >= PERIOD_NANOS) {
            beginPeriod(status, now);
        }
    }

    private void beginPeriod(DetectionStatus status, long now) {
        periodBeganNanos = now;
        stalledBeforeNanos = status.stalledNanos();
        stallLogged = false;
    }

    private static String millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos) + " ms";
    }
}
