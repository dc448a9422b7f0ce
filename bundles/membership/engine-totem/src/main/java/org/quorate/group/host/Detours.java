package org.quorate.group.host;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.function.BiConsumer;

/**
 * Tells of nodes that are reached by way of others, as a link needs mending then. Who has just come is not heard by all at once:
 * what is over within a moment is no news.
 */
final class Detours {
    private static final Duration MOMENT = Duration.ofSeconds(1);

    private final BiConsumer<Duration, Runnable> timer;
    private final BiConsumer<Level, String> log;
    private SortedMap<Integer, Integer> ways = Collections.emptySortedMap();
    private SortedMap<Integer, Integer> told = ways;

    /** @param timer runs a task after a while, in the thread that calls this */
    Detours(BiConsumer<Duration, Runnable> timer, BiConsumer<Level, String> log) {
        this.timer = timer;
        this.log = log;
    }

    /** @param next by which node each one is reached that does not hear this one */
    void changed(SortedMap<Integer, Integer> next) {
        ways = next;
        timer.accept(MOMENT, this::tell);
    }

    private void tell() {
        if (ways.equals(told)) {
            return;
        }
        told = ways;
        if (ways.isEmpty()) {
            log.accept(Level.INFO, "all nodes are reached directly");
        }
        ways.forEach((target, way) -> log.accept(
                Level.WARNING,
                "node " + Integer.toUnsignedString(target)
                        + " does not receive from this node; its frames are relayed through node "
                        + Integer.toUnsignedString(way)));
    }
}
