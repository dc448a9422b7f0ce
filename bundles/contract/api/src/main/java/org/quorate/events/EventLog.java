package org.quorate.events;

import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.osgi.annotation.versioning.ProviderType;

/** The persistent, bounded log of this node's events. An OSGi service; thread safe. Works without quorum. */
@ProviderType
public interface EventLog {
    /**
     * Records an occurrence. Never waits for the disk or a listener, and never fails. Long texts are shortened.
     *
     * @return the event, whose id can be the cause of another one
     */
    Event record(Occurrence occurrence);

    /**
     * Returns a stage that completes once the events recorded so far are written and fsynced. It does not complete while the disk is full
     * or hangs, so wait with a timeout.
     */
    CompletionStage<Void> synced();

    /**
     * Collects and merges the events of the nodes that are reachable. Waits several seconds for a node that does not answer.
     *
     * @throws IllegalArgumentException if the query names an unknown node
     */
    Timeline timeline(EventQuery query) throws InterruptedException;

    /**
     * Returns a feed of the events of all nodes after a cursor. Does not block.
     *
     * @param types types, or their leading words, such as {@code fence}; if empty, all
     * @throws UnsupportedOperationException only from an implementation that was written for release 0.2.0
     */
    default EventFeed follow(EventCursor cursor, Set<String> types) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement follow");
    }
}
