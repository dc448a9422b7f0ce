package org.quorate.history.service;

import java.util.concurrent.TimeUnit;
import org.quorate.support.SteadyClock;

/** How much history is kept. The current version stays in any case. */
record Budget(long maxBytes, int maxDays, SteadyClock clock) {
    Budget(long maxBytes, int maxDays) {
        this(maxBytes, maxDays, new SteadyClock());
    }

    /** Returns the epoch second before which history has expired; 0 while the clock is in doubt. */
    long oldestSeconds() {
        return clock.now()
                .map(now -> now.getEpochSecond() - TimeUnit.DAYS.toSeconds(maxDays))
                .orElse(0L);
    }
}
