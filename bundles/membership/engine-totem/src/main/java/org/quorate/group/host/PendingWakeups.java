package org.quorate.group.host;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects the processes with pending deliveries, so that each is woken once per batch. Used only by the thread that
 * owns the core.
 */
final class PendingWakeups {
    private final List<LocalProcess> pending = new ArrayList<>();

    void add(LocalProcess process) {
        if (!pending.contains(process)) {
            pending.add(process);
        }
    }

    void signal() {
        while (!pending.isEmpty()) { // a callback may add more processes
            pending.removeFirst().signal(Integer.MAX_VALUE);
        }
    }

    /** Removes and returns the pending processes, for a caller that wakes them itself. */
    List<LocalProcess> take() {
        var all = List.copyOf(pending);
        pending.clear();
        return all;
    }
}
