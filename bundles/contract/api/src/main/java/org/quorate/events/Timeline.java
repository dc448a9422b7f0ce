package org.quorate.events;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The merged events of several nodes.
 *
 * @param entries oldest first; a cause precedes its effects
 * @param causes the direct and indirect causes of the entries that the query did not select, oldest first
 * @param sources the nodes, sorted by name, including those that did not answer
 * @param truncated whether older events were left out because of the limit
 */
public record Timeline(List<Entry> entries, List<Entry> causes, List<Source> sources, boolean truncated) {
    /** Copies the lists. */
    public Timeline {
        entries = List.copyOf(entries);
        causes = List.copyOf(causes);
        sources = List.copyOf(sources);
    }

    /**
     * An event in the timeline.
     *
     * @param time the time of the event on the clock of the node that merged the timeline
     * @param event with its recorded or inferred cause
     */
    public record Entry(Instant time, Event event) {}

    /**
     * A node that was asked for its events.
     *
     * @param answered whether its events are in the timeline
     * @param offset how far its clock is ahead of the clock of the node that merged the timeline
     * @param problem why its events are missing or incomplete; otherwise empty
     */
    public record Source(String node, boolean answered, Duration offset, String problem) {}
}
