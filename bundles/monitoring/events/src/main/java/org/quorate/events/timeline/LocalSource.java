package org.quorate.events.timeline;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.quorate.events.Event;
import org.quorate.events.EventQuery;
import org.quorate.events.store.EventFiles;
import org.quorate.events.store.Selection;

/**
 * The events of this node.
 *
 * @param unwritten returns the events that are still in memory
 * @param reader runs the reads, which block while the disk hangs
 */
public record LocalSource(String node, EventFiles files, Supplier<List<Event>> unwritten, Executor reader)
        implements EventSource {
    private static final int PAGE_EVENTS = 1000;

    private interface Read {
        Selection run() throws IOException;
    }

    @Override
    public CompletableFuture<Duration> offset() {
        return CompletableFuture.completedFuture(Duration.ZERO);
    }

    @Override
    public CompletableFuture<Selection> select(EventQuery query) {
        return submit(() -> files.read(query, unwritten.get()));
    }

    @Override
    public CompletableFuture<Selection> after(long clock) {
        return submit(() -> files.after(clock, unwritten.get()).oldest(PAGE_EVENTS));
    }

    private CompletableFuture<Selection> submit(Read read) {
        var result = new CompletableFuture<Selection>();
        reader.execute(() -> {
            try {
                if (!result.isDone()) { // otherwise the caller has timed out
                    result.complete(read.run());
                }
            } catch (IOException e) {
                result.completeExceptionally(new IOException("cannot read " + files.directory() + " (" + e + ")", e));
            }
        });
        return result;
    }
}
