package org.quorate.events.causes;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.events.EventTypes;
import org.quorate.events.Timeline;

/**
 * Merges the logs of several nodes. Three rules take precedence over the clocks: each node's events keep their order, a cause precedes its
 * effects, and what the members of a ring recorded before it formed precedes what they recorded in it.
 */
public final class Merge {
    private final List<ArrayDeque<Timeline.Entry>> queues = new ArrayList<>();
    private final Set<String> waiting = new HashSet<>();

    /** The number of logs in which each ring is not yet the next event. */
    private final Map<String, Integer> notReached = new HashMap<>();

    private Merge() {}

    /**
     * Returns all entries, oldest first.
     *
     * @param logs the entries of each node in the order of recording, with their causes and corrected times
     */
    public static List<Timeline.Entry> of(Collection<List<Timeline.Entry>> logs) {
        var merge = new Merge();
        logs.forEach(merge::add);
        var merged = new ArrayList<Timeline.Entry>();
        while (!merge.queues.isEmpty()) {
            merged.add(merge.take());
        }
        return merged;
    }

    private void add(List<Timeline.Entry> log) {
        for (var entry : log) {
            waiting.add(entry.event().id());
            ring(entry).ifPresent(ring -> notReached.merge(ring, 1, Integer::sum));
        }
        if (!log.isEmpty()) {
            queues.add(new ArrayDeque<>(log));
            reach(log.getFirst());
        }
    }

    private static Optional<String> ring(Timeline.Entry entry) {
        return entry.event().type().equals(EventTypes.MEMBERSHIP_CHANGED)
                ? Optional.of(entry.event().what().text("ring"))
                : Optional.empty();
    }

    private void reach(Timeline.Entry next) {
        ring(next).ifPresent(ring -> notReached.merge(ring, -1, Integer::sum));
    }

    /** If the rules contradict each other, as with ring ids that a new cluster uses again, the clocks decide. */
    private Timeline.Entry take() {
        var queue = Collections.min(
                queues,
                Comparator.<ArrayDeque<Timeline.Entry>, Boolean>comparing(each -> mustWait(each.getFirst()))
                        .thenComparing(each -> each.getFirst().time()));
        var entry = queue.removeFirst();
        waiting.remove(entry.event().id());
        if (queue.isEmpty()) {
            queues.remove(queue);
        } else {
            reach(queue.getFirst());
        }
        return entry;
    }

    private boolean mustWait(Timeline.Entry entry) {
        return waiting.contains(entry.event().what().cause())
                || ring(entry)
                        .filter(ring -> notReached.getOrDefault(ring, 0) > 0)
                        .isPresent();
    }
}
