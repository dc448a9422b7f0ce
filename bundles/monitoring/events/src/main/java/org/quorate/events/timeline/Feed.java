package org.quorate.events.timeline;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.quorate.events.EventCursor;
import org.quorate.events.EventFeed;
import org.quorate.events.Timeline;

/** Reads the nodes' logs whenever one of them signals a change. */
public final class Feed implements EventFeed {
    /** Release 0.2.0 signals nothing, and a signal or a reply can be lost. */
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long UNREAD = -1;

    private final Supplier<List<EventSource>> sources;
    private final Changes changes;
    private final Set<String> types;
    private final Duration replyTimeout;
    private EventCursor cursor;
    private List<Timeline.Source> asked = List.of();
    private long known = UNREAD;
    private long nextPoll = System.nanoTime();

    /** Creates a feed that has read nothing yet. */
    public Feed(
            Supplier<List<EventSource>> sources,
            Changes changes,
            EventCursor cursor,
            Set<String> types,
            Duration replyTimeout) {
        this.sources = sources;
        this.changes = changes;
        this.cursor = cursor;
        this.types = Set.copyOf(types);
        this.replyTimeout = replyTimeout;
    }

    @Override
    public Timeline next(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.NANOSECONDS.convert(timeout);
        do {
            long now = System.nanoTime();
            long count = changes.await(known, Math.min(deadline - now, nextPoll - now));
            if (count != known || System.nanoTime() - nextPoll >= 0) {
                var page = Collector.after(sources.get(), cursor, types, replyTimeout);
                known = page.next().equals(cursor) ? count : UNREAD; // another page may follow
                nextPoll = System.nanoTime() + POLL_NANOS;
                cursor = page.next();
                asked = page.timeline().sources();
                if (!page.timeline().entries().isEmpty() || page.timeline().truncated()) {
                    return page.timeline();
                }
            }
        } while (deadline - System.nanoTime() > 0);
        return new Timeline(List.of(), List.of(), asked, false);
    }

    @Override
    public EventCursor cursor() {
        return cursor;
    }
}
