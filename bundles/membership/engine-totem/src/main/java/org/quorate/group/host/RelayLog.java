package org.quorate.group.host;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.BiConsumer;

/**
 * Logs the nodes that are reached through a relay, because that indicates a broken link. The nodes notice a start or stop of another one at
 * different times, so a route is logged only if it outlasts two of their reports, and a second.
 */
final class RelayLog {
    private static final Duration MIN_DELAY = Duration.ofSeconds(1);

    private final BiConsumer<Duration, Runnable> timer;
    private final BiConsumer<Level, String> log;
    private final Map<Integer, Integer> logged = new HashMap<>();

    /** The number of the change since which each node has been relayed. */
    private final Map<Integer, Long> since = new HashMap<>();

    private Map<Integer, Integer> relays = Map.of();
    private Duration delay = MIN_DELAY;
    private long changes;

    /** @param timer runs a task after a delay, on the thread that calls this object */
    RelayLog(BiConsumer<Duration, Runnable> timer, BiConsumer<Level, String> log) {
        this.timer = timer;
        this.log = log;
    }

    void useTokenTimeout(long nanos) {
        delay = Duration.ofNanos(Math.max(nanos / 4, MIN_DELAY.toNanos()));
    }

    /** @param next the relay for each node that does not receive from this one */
    void changed(SortedMap<Integer, Integer> next) {
        long change = ++changes;
        relays = next;
        since.keySet().retainAll(next.keySet());
        next.keySet().forEach(target -> since.putIfAbsent(target, change));
        timer.accept(delay, () -> logUpTo(change));
    }

    private void logUpTo(long change) {
        if (relays.isEmpty() && !logged.isEmpty()) {
            logged.clear();
            log.accept(Level.INFO, "all nodes are reached directly");
        }
        relays.forEach((target, relay) -> {
            if (since.getOrDefault(target, change) <= change && !relay.equals(logged.put(target, relay))) {
                log.accept(
                        Level.WARNING,
                        "node " + Integer.toUnsignedString(target)
                                + " does not receive from this node; its frames are relayed through node "
                                + Integer.toUnsignedString(relay));
            }
        });
    }
}
