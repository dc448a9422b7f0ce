package org.quorate.group.host;

import java.util.ArrayList;
import java.util.List;

/**
 * Collects the processes with pending deliveries, so that each is woken once per batch. Used only by the ring thread.
 */
final class PendingWakeups {
    /** A process with pending deliveries. */
    interface Target {
        void signal();
    }

    private final List<Target> pending = new ArrayList<>();

    void add(Target process) {
        if (!pending.contains(process)) {
            pending.add(process);
        }
    }

    /** Signals only the other processes of this machine, whose listeners never call the core. */
    void signalClients() {
        pending.stream().filter(ClientProcess.class::isInstance).forEach(Target::signal);
    }

    void signal() {
        while (!pending.isEmpty()) { // a callback may add more processes
            pending.removeFirst().signal();
        }
    }
}
