package org.quorate.events.service;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginQueue;
import org.quorate.events.Event;
import org.quorate.events.EventListener;
import org.quorate.threads.Supervised;

/** Passes events to the registered listeners, each on its own thread. Thread safe; never blocks. */
final class Listeners {
    private static final int BACKLOG = 4096;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Map<EventListener, PluginQueue> queues = new ConcurrentHashMap<>();

    /** A full queue writes to the node's log, which the recording thread must not wait for. */
    private final ScheduledThreadPoolExecutor dispatcher = Supervised.executor(
            Thread.ofVirtual().name("quorate-events-listeners").factory());

    Listeners() {
        dispatcher.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    }

    void add(EventListener listener) {
        queues.computeIfAbsent(listener, _ -> new PluginQueue(listener, "EventListener.recorded", BACKLOG, TIMEOUT));
    }

    void remove(EventListener listener) {
        var queue = queues.remove(listener);
        if (queue != null) {
            queue.close();
        }
    }

    void publish(Event event) {
        if (!queues.isEmpty() && dispatcher.getQueue().size() < BACKLOG) {
            dispatcher.execute(() -> queues.forEach((listener, queue) -> {
                PluginCalls.Action call = () -> listener.recorded(event);
                queue.submit(call, call);
            }));
        }
    }

    void close() {
        dispatcher.shutdownNow();
        queues.keySet().forEach(this::remove);
    }
}
