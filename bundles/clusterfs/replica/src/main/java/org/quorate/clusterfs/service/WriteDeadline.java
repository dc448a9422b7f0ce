package org.quorate.clusterfs.service;

import java.util.concurrent.TimeUnit;
import org.quorate.config.ActiveConfiguration;

/** The time after which an undecided change fails. By default it outlasts the replacement of a ring that has lost a node. Thread safe. */
final class WriteDeadline {
    /** The value of {@code deadline.ms} that selects the default. A negative value does so too. */
    static final int AUTOMATIC = 0;

    private static final long MIN_EXPLICIT_MILLIS = 100;
    private static final long MIN_AUTOMATIC_MILLIS = 10_000;

    /** For forming the new ring and synchronizing the replicas. */
    private static final long MARGIN_MILLIS = 2_000;

    private final boolean automatic;
    private volatile long millis;

    WriteDeadline(int configuredMillis) {
        automatic = configuredMillis <= AUTOMATIC;
        millis = automatic ? MIN_AUTOMATIC_MILLIS : Math.max(configuredMillis, MIN_EXPLICIT_MILLIS);
    }

    /** Adapts the default to the timers of a configuration. An explicit deadline stays fixed. */
    void follow(ActiveConfiguration configuration) {
        if (automatic) {
            var totem = configuration.cluster().totem();
            millis = Math.max(MIN_AUTOMATIC_MILLIS, MARGIN_MILLIS + totem.tokenMillis() + totem.consensusMillis());
        }
    }

    long nanos() {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
