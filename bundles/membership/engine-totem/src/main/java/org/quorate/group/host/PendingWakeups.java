package org.quorate.group.host;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects the processes with pending deliveries, so that each is woken once per batch. Used only by the ring thread.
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
            pending.removeFirst().signal();
        }
    }
}
