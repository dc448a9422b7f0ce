package org.quorate.guest.jobs.core;

import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/** The times of a job. Remembers its results, because each round asks for thousands of guests. Thread safe. */
public final class Timetable {
    /** The time of a run that never comes. A duration can be added to it. */
    public static final long NEVER = Long.MAX_VALUE / 2;

    private static final int MAX_REMEMBERED = 10_000;

    private final String schedule;
    private final boolean repeatsMissed;
    private final LongUnaryOperator next;

    /** For each time of a run, the earliest time from which it is known to be the next one. */
    private final TreeMap<Long, Long> known = new TreeMap<>();

    /**
     * Creates the timetable.
     *
     * @param schedule identifies the times; empty if the job runs only on request
     * @param next returns the first time after its argument, or {@link #NEVER}
     */
    public Timetable(String schedule, boolean repeatsMissed, LongUnaryOperator next) {
        this.schedule = schedule;
        this.repeatsMissed = repeatsMissed;
        this.next = next;
    }

    /** Returns the timetable of a job that is disabled or invalid. */
    public static Timetable none() {
        return new Timetable("", false, _ -> NEVER);
    }

    /** Returns whether the job has a schedule, but no time after {@code now}. */
    public boolean hasEnded(long now) {
        return !schedule.isEmpty() && after(now) == NEVER;
    }

    String schedule() {
        return schedule;
    }

    boolean repeatsMissed() {
        return repeatsMissed;
    }

    synchronized long after(long time) {
        if (time >= NEVER) {
            return NEVER;
        }
        var entry = known.higherEntry(time);
        if (entry != null && entry.getValue() <= time) {
            return entry.getKey();
        }
        if (known.size() >= MAX_REMEMBERED) {
            known.clear();
        }
        long found = next.applyAsLong(time);
        known.put(found, time);
        return found;
    }
}
