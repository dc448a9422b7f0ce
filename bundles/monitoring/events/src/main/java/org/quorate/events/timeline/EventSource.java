package org.quorate.events.timeline;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.quorate.events.EventQuery;
import org.quorate.events.store.Selection;

/** The events of one node. Methods do not block; a failed result has a message for the operator. */
public interface EventSource {
    /** Returns the name of the node. */
    String node();

    /** Measures how far the node's clock is ahead of the local one. */
    CompletableFuture<Duration> offset();

    /** Returns the events that match a query, whose times are those of the node's clock. */
    CompletableFuture<Selection> select(EventQuery query);

    /** Returns the next events after a logical clock. The result may also have earlier ones. */
    default CompletableFuture<Selection> after(long clock) {
        return select(since(clock));
    }

    /** Returns the query that stands in for {@link #after} where only times can be selected, as in release 0.2.0. */
    static EventQuery since(long clock) {
        return new EventQuery(
                Instant.ofEpochMilli(clock / 1000), Collector.LATEST, Set.of(), Set.of(), EventQuery.MAX_LIMIT);
    }

    /** Returns a source that fails with a reason. */
    static EventSource unavailable(String node, String reason) {
        return new EventSource() {
            @Override
            public String node() {
                return node;
            }

            @Override
            public CompletableFuture<Duration> offset() {
                return CompletableFuture.failedFuture(new IOException(reason));
            }

            @Override
            public CompletableFuture<Selection> select(EventQuery query) {
                return CompletableFuture.failedFuture(new IOException(reason));
            }
        };
    }
}
