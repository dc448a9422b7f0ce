package org.quorate.access.audit;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Entries that follow each other. The first are told one by one. The others are counted, and told as a number after a minute, then after
 * two more, four and so on, so that who goes on for days fills no log.
 */
final class Burst {
    private static final int TOLD = 5;
    private static final Duration FIRST = Duration.ofMinutes(1);
    private static final Duration LONGEST = Duration.ofDays(1);

    private final Duration calm;
    private Duration period = FIRST;
    private Instant begin;
    private Instant newest;
    private int told;
    private int counted;
    private Optional<Entry> last = Optional.empty();

    /**
     * Without any yet.
     *
     * @param calm it is over when there were none for so long
     */
    Burst(Instant now, Duration calm) {
        this.calm = calm;
        begin = now;
        newest = now;
    }

    /** Whether it is one to tell by itself. */
    boolean isTold(Entry entry, Instant now) {
        newest = now;
        if (told < TOLD) {
            told++;
            return true;
        }
        begin = counted == 0 ? now : begin;
        counted++;
        last = Optional.of(entry);
        return false;
    }

    boolean hasCounted() {
        return counted > 0;
    }

    boolean isDue(Instant now) {
        return counted > 0 && !now.isBefore(begin.plus(period));
    }

    boolean isOver(Instant now) {
        return counted == 0 && !now.isBefore(newest.plus(calm));
    }

    /** One for all that were not told yet; empty if there are none. */
    Optional<Entry> take() {
        var taken = last.map(entry -> entry.after(counted));
        counted = 0;
        last = Optional.empty();
        period = period.compareTo(LONGEST) < 0 ? period.multipliedBy(2) : period;
        return taken;
    }
}
