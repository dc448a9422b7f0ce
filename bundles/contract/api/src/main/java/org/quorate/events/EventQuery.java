package org.quorate.events;

import java.time.Instant;
import java.util.Set;

/**
 * Selects events.
 *
 * @param since the earliest time, inclusive
 * @param until the latest time, inclusive
 * @param nodes names of recording nodes; if empty, all
 * @param types types, or their leading words, such as {@code fence}; if empty, all
 * @param limit the maximum number of events; the newest are kept
 */
public record EventQuery(Instant since, Instant until, Set<String> nodes, Set<String> types, int limit) {
    /** The largest limit. */
    public static final int MAX_LIMIT = 10_000;

    /**
     * Copies the sets.
     *
     * @throws IllegalArgumentException if the limit is out of range, or the period ends before it begins
     */
    public EventQuery {
        nodes = Set.copyOf(nodes);
        types = Set.copyOf(types);
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new IllegalArgumentException("the limit is " + limit + "; it must be between 1 and " + MAX_LIMIT);
        }
        if (until.isBefore(since)) {
            throw new IllegalArgumentException("the period ends (" + until + ") before it begins (" + since + ")");
        }
    }

    /** Selects the newest events of all nodes and types. */
    public static EventQuery newest(int limit) {
        return new EventQuery(Instant.EPOCH, Instant.MAX, Set.of(), Set.of(), limit);
    }

    /** Returns whether an event has one of the nodes and one of the types, regardless of its time. */
    public boolean hasNodeAndType(Event event) {
        return (nodes.isEmpty() || nodes.contains(event.node()))
                && (types.isEmpty()
                        || types.stream()
                                .anyMatch(type -> event.type().equals(type)
                                        || event.type().startsWith(type + ".")));
    }
}
