package org.quorate.ha.manager;

import java.time.Duration;

/**
 * For how long a node may run services without a word from the others. Then it stops them, and what cannot be stopped in time ends with the machine, as
 * nobody feeds its watchdog any more. So the others know when all of it is over.
 *
 * @param silence after which it stops its services
 * @param stopping that this may take
 * @param watchdog after which the machine is reset when nobody has fed it
 */
public record Lease(Duration silence, Duration stopping, Duration watchdog) {
    /** Clocks of machines differ, and a change may be answered while a ring ends. */
    private static final Duration MARGIN = Duration.ofSeconds(5);

    /** Whether services have to be stopped. */
    public boolean isOver(Duration silent) {
        return silent.compareTo(silence) >= 0;
    }

    /** Whether what runs still has to end with the machine. */
    public boolean isOverdue(Duration silent) {
        return silent.compareTo(silence.plus(stopping)) >= 0;
    }

    /** After which nothing runs, from when the others lost the node. A process that stood still may feed the watchdog once more, and late. */
    public Duration end() {
        return silence.plus(stopping).plus(watchdog.multipliedBy(2)).plus(MARGIN);
    }
}
