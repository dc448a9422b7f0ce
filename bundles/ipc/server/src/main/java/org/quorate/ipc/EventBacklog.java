package org.quorate.ipc;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;

/** The events of one client that are not in its ring yet. Thread safe. */
final class EventBacklog {
    /** The memory of an event, in addition to its bytes. */
    private static final int OVERHEAD_BYTES = 96;

    /** Above the total limit, clients with more than this are disconnected. */
    private static final int SMALL_BYTES = 64 * 1024;

    private static final AtomicLong TOTAL = new AtomicLong();

    private final long maxBytes;
    private Queue<ByteBuffer> added = new ArrayDeque<>();
    private long bytes;
    private boolean closed;

    /** Creates a backlog that may hold this much. All backlogs together may hold twice as much. */
    EventBacklog(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Adds an event. If it exceeds a limit, closes the backlog and returns false; no event is ever skipped. */
    synchronized boolean add(ByteBuffer event) {
        if (closed) {
            return true;
        }
        bytes += cost(event);
        long total = TOTAL.addAndGet(cost(event));
        added.add(event);
        if (bytes > maxBytes || (total > 2 * maxBytes && bytes > SMALL_BYTES)) {
            close();
        }
        return !closed;
    }

    /** Takes all added events. They count until they are {@link #written}. */
    synchronized Queue<ByteBuffer> take() {
        var taken = added;
        added = new ArrayDeque<>();
        return taken;
    }

    synchronized void written(List<ByteBuffer> events) {
        long freed = 0;
        for (var event : events) {
            freed += cost(event);
        }
        if (!closed) {
            bytes -= freed;
            TOTAL.addAndGet(-freed);
        }
    }

    synchronized void close() {
        closed = true;
        added.clear();
        TOTAL.addAndGet(-bytes);
        bytes = 0;
    }

    private static long cost(ByteBuffer event) {
        return OVERHEAD_BYTES + (long) event.capacity();
    }
}
