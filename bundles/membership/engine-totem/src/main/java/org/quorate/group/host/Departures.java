package org.quorate.group.host;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Tasks that wait while the ring keeps back messages which were delivered here: a millisecond at most. Thread safe. */
final class Departures {
    private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    private volatile boolean keptBack;

    /** Runs the task now, unless something is kept back. */
    void await(Runnable task) {
        waiting.add(task);
        runDue();
    }

    /** Called by the ring thread before it notifies listeners of deliveries. */
    void keptBack(boolean any) {
        keptBack = any;
    }

    void runDue() {
        while (!keptBack) {
            var task = waiting.poll();
            if (task == null) {
                return;
            }
            task.run();
        }
    }
}
