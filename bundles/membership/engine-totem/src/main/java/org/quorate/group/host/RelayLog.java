package org.quorate.group.host;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.function.BiConsumer;

/**
 * Logs the nodes that are reached through a relay, because that indicates a broken link. A node that has just joined is
 * not reachable from all nodes at once, so changes that last less than a second are not logged.
 */
final class RelayLog {
    private static final Duration LOG_DELAY = Duration.ofSeconds(1);

    private final BiConsumer<Duration, Runnable> timer;
    private final BiConsumer<Level, String> log;
    private SortedMap<Integer, Integer> relays = Collections.emptySortedMap();
    private SortedMap<Integer, Integer> logged = relays;

    /** @param timer runs a task after a delay, on the thread that calls this object */
    RelayLog(BiConsumer<Duration, Runnable> timer, BiConsumer<Level, String> log) {
        this.timer = timer;
        this.log = log;
    }

    /** @param next the relay for each node that does not receive from this one */
    void changed(SortedMap<Integer, Integer> next) {
        relays = next;
        timer.accept(LOG_DELAY, this::logChanges);
    }

    private void logChanges() {
        if (relays.equals(logged)) {
            return;
        }
        logged = relays;
        if (relays.isEmpty()) {
            log.accept(Level.INFO, "all nodes are reached directly");
        }
        relays.forEach((target, relay) -> log.accept(
                Level.WARNING,
                "node " + Integer.toUnsignedString(target)
                        + " does not receive from this node; its frames are relayed through node "
                        + Integer.toUnsignedString(relay)));
    }
}
