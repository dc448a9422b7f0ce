package org.quorate.guest.jobs;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Delays the repetition of a cancelled backup. A stop is often followed by a start, which the backup of the stopped guest would block, or by a
 * reboot of the machine, which would interrupt it again. Thread safe.
 */
final class Postponements {
    private static final Duration DELAY = Duration.ofMinutes(10);

    private final InstantSource clock;
    private final Map<Long, Instant> cancelled = new ConcurrentHashMap<>();

    Postponements(InstantSource clock) {
        this.clock = clock;
    }

    void add(long guest) {
        cancelled.put(guest, clock.instant());
    }

    /** A clock that is set back does not prolong the delay by more than its length. */
    boolean contains(long guest) {
        var now = clock.instant();
        return cancelled.computeIfPresent(
                        guest, (_, time) -> Duration.between(time, now).abs().compareTo(DELAY) < 0 ? time : null)
                != null;
    }
}
