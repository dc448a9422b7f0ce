package org.quorate.settings.replicated;

import java.util.concurrent.ExecutorService;
import org.quorate.threads.Supervised;

/** Runs a task on its own thread. Requests that arrive before the task starts share one run. Thread safe. */
final class Refresher implements Runnable {
    private final ExecutorService worker;
    private final Runnable task;
    private boolean waiting;

    Refresher(String thread, Runnable task) {
        this.worker = Supervised.executor(Thread.ofVirtual().name(thread).factory());
        this.task = task;
    }

    /** Requests a run, and returns at once. */
    @Override
    public synchronized void run() {
        if (!waiting && !worker.isShutdown()) {
            waiting = true;
            worker.execute(() -> {
                synchronized (this) {
                    waiting = false;
                }
                task.run();
            });
        }
    }

    synchronized void close() {
        worker.shutdown();
    }
}
