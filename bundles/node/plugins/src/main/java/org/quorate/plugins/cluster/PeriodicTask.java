package org.quorate.plugins.cluster;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.threads.Supervised;

/** Runs a task on its own thread once a second, and sooner on request. */
final class PeriodicTask {
    private final ScheduledThreadPoolExecutor executor;
    private final Runnable task;
    private final AtomicBoolean requested = new AtomicBoolean();

    PeriodicTask(String name, Runnable task) {
        this.executor =
                Supervised.executor(Thread.ofPlatform().name(name).daemon().factory());
        this.task = task;
    }

    void start() {
        var _ = executor.scheduleWithFixedDelay(task, 0, 1, TimeUnit.SECONDS);
    }

    void wake() {
        if (requested.compareAndSet(false, true)) {
            execute(0, () -> {
                requested.set(false);
                task.run();
            });
        }
    }

    /** Runs other work on the same thread, after a delay. */
    void execute(long delayMillis, Runnable work) {
        try {
            var _ = executor.schedule(work, delayMillis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException _) {
            // The task has stopped.
        }
    }

    /** Neither interrupts nor awaits the task, which may be replacing the bundle whose departure causes this call. */
    void stop() {
        executor.shutdown();
    }
}
