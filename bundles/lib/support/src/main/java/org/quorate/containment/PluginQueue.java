package org.quorate.containment;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.threads.Supervised;

/**
 * Passes events to one listener of a plugin, in order, without blocking the sender. The listener runs on a thread that exists only while
 * there are events. A call that throws or is overdue is recorded as a fault. Thread safe.
 */
public final class PluginQueue implements AutoCloseable {
    private static final Duration IDLE = Duration.ofSeconds(1);

    private final PluginOrigin origin;
    private final String operation;
    private final int capacity;
    private final Duration timeout;
    private final ArrayDeque<PluginCalls.Action> events = new ArrayDeque<>();
    private final ScheduledThreadPoolExecutor timer;

    private @Nullable Thread worker;
    private boolean calling;
    private long callStartNanos;
    private boolean checkScheduled;
    private boolean closed;

    /**
     * Creates an empty queue.
     *
     * @param plugin the listener, which identifies its bundle
     * @param operation the interface and method, such as {@code QuorumListener.quorumChanged}
     * @param capacity the maximum number of waiting events
     * @param timeout how long one call may take before it is reported; the call is not interrupted
     */
    public PluginQueue(Object plugin, String operation, int capacity, Duration timeout) {
        this.origin = PluginOrigin.of(plugin);
        this.operation = operation;
        this.capacity = capacity;
        this.timeout = timeout;
        this.timer = Supervised.executor(
                Thread.ofVirtual().name("quorate-plugin-timer").factory());
        timer.setKeepAliveTime(IDLE.toMillis(), TimeUnit.MILLISECONDS);
        timer.allowCoreThreadTimeOut(true);
    }

    /**
     * Queues an event. If the queue is full, that is recorded as a fault, and all waiting events are replaced with the summary.
     *
     * @param summary a call that makes up for all dropped events and this one, such as "everything may have changed"
     */
    public void submit(PluginCalls.Action event, PluginCalls.Action summary) {
        boolean full;
        synchronized (this) {
            if (closed) {
                return;
            }
            full = events.size() >= capacity;
            if (full) {
                events.clear();
            }
            events.add(full ? summary : event);
            if (worker == null) {
                worker = Thread.ofPlatform()
                        .name("quorate-plugin-" + operation)
                        .daemon()
                        .inheritInheritableThreadLocals(false)
                        .start(Supervised.logged(this::drain));
            }
            notifyAll();
        }
        if (full) {
            PluginFaults.report(origin, operation + " is " + capacity + " events behind; they were dropped", null);
        }
    }

    private void drain() {
        for (var event = next(); event != null; event = next()) {
            try (var _ = PluginContext.enter(origin);
                    var _ = ListenerCall.begin(origin, operation)) {
                event.run();
            } catch (Throwable failure) {
                if (!isClosed()) {
                    PluginFaults.threw(origin, operation, failure);
                }
            }
        }
    }

    /** Returns null when the thread is to exit. */
    private synchronized PluginCalls.@Nullable Action next() {
        calling = false;
        Thread.interrupted(); // an interrupt that the listener left behind must not affect its next call
        if (events.isEmpty() && !closed) {
            try {
                awaitEvent();
            } catch (InterruptedException _) {
                // close() has emptied the queue
            }
        }
        if (events.isEmpty()) {
            worker = null;
            return null;
        }
        calling = true;
        callStartNanos = System.nanoTime();
        if (!checkScheduled) {
            scheduleCheck(timeout.toNanos());
        }
        return events.remove();
    }

    private void awaitEvent() throws InterruptedException {
        long deadline = System.nanoTime() + IDLE.toNanos();
        for (long left = IDLE.toNanos(); left > 0 && events.isEmpty() && !closed; left = deadline - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }

    private void scheduleCheck(long delayNanos) {
        checkScheduled = true;
        var _ = timer.schedule(this::check, delayNanos, TimeUnit.NANOSECONDS);
    }

    private void check() {
        Thread overdue;
        synchronized (this) {
            checkScheduled = false;
            overdue = worker;
            if (closed || !calling || overdue == null) {
                return;
            }
            long left = timeout.toNanos() - (System.nanoTime() - callStartNanos);
            if (left > 0) {
                scheduleCheck(left);
                return;
            }
        }
        PluginFaults.blocked(origin, operation, timeout, overdue);
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    /** Drops the waiting events and interrupts a running call. Does not wait for that call to return. */
    @Override
    public synchronized void close() {
        closed = true;
        events.clear();
        timer.shutdownNow();
        if (worker != null && !worker.equals(Thread.currentThread())) {
            worker.interrupt();
        }
    }
}
