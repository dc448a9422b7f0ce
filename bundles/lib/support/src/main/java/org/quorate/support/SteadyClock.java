package org.quorate.support;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Provides the time for deleting data by age. The wall clock counts only after it has kept pace with the monotonic clock for a day, so
 * that a clock which is wrong for a shorter time, even from the start of the process, deletes nothing. Thread safe.
 */
public final class SteadyClock {
    private static final Duration SETTLING = Duration.ofDays(1);

    /** Smaller steps between two readings are corrections, which matter little to retention times of days. */
    private static final Duration TOLERANCE = Duration.ofMinutes(10);

    private final InstantSource wall;
    private final LongSupplier nanos;
    private Instant lastTime;
    private long lastNanos;
    private long steadySinceNanos;

    /** Observes the system's clocks from now on. */
    public SteadyClock() {
        this(InstantSource.system(), System::nanoTime);
    }

    /** Observes a wall clock and a monotonic clock from now on. */
    public SteadyClock(InstantSource wall, LongSupplier nanos) {
        this.wall = wall;
        this.nanos = nanos;
        lastTime = wall.instant();
        lastNanos = nanos.getAsLong();
        steadySinceNanos = lastNanos;
    }

    /** Returns the time; empty during the first day, and for a day after each step of the wall clock. */
    public synchronized Optional<Instant> now() {
        var time = wall.instant();
        long nowNanos = nanos.getAsLong();
        var step = Duration.between(lastTime.plusNanos(nowNanos - lastNanos), time);
        if (step.abs().compareTo(TOLERANCE) > 0) {
            steadySinceNanos = nowNanos;
        }
        lastTime = time;
        lastNanos = nowNanos;
        return nowNanos - steadySinceNanos >= SETTLING.toNanos() ? Optional.of(time) : Optional.empty();
    }
}
