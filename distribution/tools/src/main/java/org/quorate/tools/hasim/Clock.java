package org.quorate.tools.hasim;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;

/** The virtual time in seconds, the actions that are due later, and the timeline of what has happened. */
final class Clock {
    /** A line of the timeline. */
    record Entry(long second, String source, String text) {}

    private record Action(long second, long number, Runnable run) {}

    private final PriorityQueue<Action> actions =
            new PriorityQueue<>(Comparator.comparingLong(Action::second).thenComparingLong(Action::number));
    private final List<Entry> timeline = new ArrayList<>();
    private final Set<String> noted = new HashSet<>();
    private long now;
    private long numbers;

    long now() {
        return now;
    }

    /** Returns a positive number that was not returned before. */
    long unique() {
        return ++numbers;
    }

    void after(long seconds, Runnable action) {
        actions.add(new Action(now + seconds, unique(), action));
    }

    /** Runs the actions that are due, and returns whether there were any. */
    boolean runDue() {
        boolean any = false;
        while (!actions.isEmpty() && actions.element().second() <= now) {
            actions.remove().run().run();
            any = true;
        }
        return any;
    }

    /** Advances to the next action or the next multiple of a tick, whichever comes first. */
    void advance(long tick) {
        long next = (now / tick + 1) * tick;
        now = actions.isEmpty() ? next : Math.clamp(actions.element().second(), now + 1, next);
        noted.clear();
    }

    void note(String source, String text) {
        timeline.add(new Entry(now, source, text));
    }

    /** Notes a text unless another source has just done so. */
    void noteOnce(String source, String text) {
        if (noted.add(text)) {
            note(source, text);
        }
    }

    List<Entry> timeline() {
        return List.copyOf(timeline);
    }
}
