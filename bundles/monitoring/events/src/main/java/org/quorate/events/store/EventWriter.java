package org.quorate.events.store;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.quorate.events.Event;
import org.quorate.events.EventTypes;
import org.quorate.threads.Supervised;

/**
 * Writes and fsyncs events on a thread of its own, as soon as they arrive. While the disk fails or hangs, it keeps the newest events in
 * memory. Thread safe; only {@link #close} waits.
 */
public final class EventWriter {
    static final int MAX_WAITING = 2000;

    /** When the disk is full, the reserve has space for about this many events. */
    private static final int RESERVE_EVENTS = 200;

    /** These explain the end of the process, so they cannot wait until the disk has space again. */
    private static final Set<String> FINAL =
            Set.of(EventTypes.WATCHDOG_RESET, EventTypes.WATCHDOG_FAILED, EventTypes.NODE_STOPPED);

    private static final System.Logger LOG = System.getLogger(EventWriter.class.getName());

    /** The storage. Its methods may block indefinitely. */
    public interface Disk {
        /** Appends and fsyncs all events, or none. */
        void append(List<Event> events) throws IOException;

        /** Occupies some space for {@link #releaseReserve}, unless that was done before. */
        void reserve() throws IOException;

        /** Frees the reserved space, and returns whether there was any. */
        boolean releaseReserve() throws IOException;
    }

    private final Disk disk;
    private final Duration retry;
    private final LongConsumer onDropped;
    private final ScheduledThreadPoolExecutor thread = Supervised.executor(
            Thread.ofPlatform().name("quorate-events-writer").daemon().factory());

    // Guarded by this, which is never held during I/O.
    private final ArrayDeque<Event> waiting = new ArrayDeque<>();
    private CompletableFuture<Void> synced = CompletableFuture.allOf();
    private boolean scheduled;
    private long dropped;

    // Confined to the thread.
    private boolean failing;
    private boolean reserved;
    private boolean retrying;

    /**
     * Creates a writer.
     *
     * @param retry the interval between attempts while the disk fails
     * @param onDropped receives the number of lost events when the disk works again
     */
    public EventWriter(Disk disk, Duration retry, LongConsumer onDropped) {
        this.disk = disk;
        this.retry = retry;
        this.onDropped = onDropped;
        thread.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Queues an event. */
    public synchronized void add(Event event) {
        if (waiting.size() >= MAX_WAITING) {
            waiting.removeFirst();
            dropped++;
        }
        waiting.add(event);
        if (synced.isDone()) {
            synced = new CompletableFuture<>();
        }
        if (!scheduled) {
            scheduled = true;
            thread.execute(this::write);
        }
    }

    /** Returns the events that are not known to be on the disk. */
    public synchronized List<Event> unwritten() {
        return List.copyOf(waiting);
    }

    /** Returns a stage that completes when no event is waiting. */
    public synchronized CompletionStage<Void> synced() {
        return synced.minimalCompletionStage();
    }

    private void write() {
        List<Event> batch;
        synchronized (this) {
            scheduled = false;
            batch = List.copyOf(waiting);
        }
        if (batch.isEmpty()) {
            return;
        }
        try {
            written(batch, append(batch));
        } catch (IOException e) {
            if (!failing) {
                LOG.log(
                        Level.WARNING,
                        "events: cannot write the event log ({0}); the newest events stay in memory, and writing is retried every {1} s",
                        e.toString(),
                        retry.toSeconds());
            }
            failing = true;
            retryLater();
        }
    }

    private void retryLater() {
        if (!retrying) {
            retrying = true;
            var _ = thread.schedule(
                    () -> {
                        retrying = false;
                        write();
                    },
                    retry.toMillis(),
                    TimeUnit.MILLISECONDS);
        }
    }

    /** Returns the number of old events that had to be omitted. */
    private int append(List<Event> batch) throws IOException {
        try {
            disk.append(batch);
        } catch (IOException e) {
            if (batch.stream().noneMatch(event -> FINAL.contains(event.type())) || !disk.releaseReserve()) {
                throw e;
            }
            reserved = false;
            int omitted = Math.max(0, batch.size() - RESERVE_EVENTS);
            disk.append(batch.subList(omitted, batch.size()));
            return omitted;
        }
        if (!reserved && !failing) {
            reserve();
        }
        return 0;
    }

    private void reserve() {
        try {
            disk.reserve();
            reserved = true;
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "events: cannot reserve disk space: {0}", e.toString());
        }
    }

    private void written(List<Event> batch, int omitted) {
        long lost;
        synchronized (this) {
            var done = batch.stream().map(Event::id).collect(Collectors.toSet());
            int before = waiting.size();
            waiting.removeIf(event -> done.contains(event.id()));
            // An event that overflowed while it was being written is not lost.
            lost = dropped + omitted - (batch.size() - (before - waiting.size()));
            dropped = 0;
        }
        if (lost > 0) {
            // Nothing may follow the event that marks an orderly stop.
            if (!batch.getLast().type().equals(EventTypes.NODE_STOPPED)) {
                onDropped.accept(lost);
            }
            LOG.log(Level.WARNING, "events: {0} events were lost, because the disk was full or too slow", lost);
        }
        completeIfIdle();
        if (failing) {
            failing = false;
            LOG.log(Level.INFO, "events: the event log is written again");
        }
    }

    private void completeIfIdle() {
        CompletableFuture<Void> complete;
        synchronized (this) {
            if (!waiting.isEmpty()) {
                return;
            }
            complete = synced;
            synced = CompletableFuture.allOf();
        }
        complete.complete(null);
    }

    /** Makes a last attempt to write, and waits for it at most for the timeout. */
    public void close(Duration timeout) throws InterruptedException {
        thread.execute(this::write);
        thread.shutdown();
        if (!thread.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
            thread.shutdownNow();
        }
    }
}
