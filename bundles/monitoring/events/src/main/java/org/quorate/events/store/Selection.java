package org.quorate.events.store;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.events.Event;
import org.quorate.events.EventQuery;

/**
 * The events of one node that a query selects, in the order of recording.
 *
 * @param truncated whether older events were left out
 * @param damaged the number of unreadable lines that were skipped
 */
public record Selection(List<Event> events, boolean truncated, int damaged) {
    /** No events. */
    public static final Selection EMPTY = new Selection(List.of(), false, 0);

    /** Copies the events. */
    public Selection {
        events = List.copyOf(events);
    }

    /** Returns this selection preceded by those older events that match a query, up to its limit. */
    public Selection after(List<Event> older, EventQuery query) {
        var ids = events.stream().map(Event::id).collect(Collectors.toSet());
        var all = Stream.concat(
                        older.stream().filter(event -> !ids.contains(event.id()) && matches(event, query)),
                        events.stream())
                .toList();
        return new Selection(all, truncated, damaged).newest(query.limit());
    }

    /** Returns at most the given number of events. */
    public Selection newest(int limit) {
        int excess = events.size() - limit;
        return excess > 0 ? new Selection(events.subList(excess, events.size()), true, damaged) : this;
    }

    /** Returns at most the given number of events, without the newest. */
    public Selection oldest(int limit) {
        return new Selection(events.subList(0, Math.min(limit, events.size())), truncated, damaged);
    }

    private static boolean matches(Event event, EventQuery query) {
        return !event.time().isBefore(query.since())
                && !event.time().isAfter(query.until())
                && query.hasNodeAndType(event);
    }
}
