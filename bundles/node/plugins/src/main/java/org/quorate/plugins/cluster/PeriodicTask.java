package org.quorate.plugins.cluster;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.quorate.threads.Supervised;

/** Runs a task on its own thread on request, and then once a second while the task returns true or throws. */
final class PeriodicTask {
    private static final long PERIOD_MILLIS = 1000;

    private final ScheduledThreadPoolExecutor executor;
    private final BooleanSupplier task;
    private final AtomicBoolean requested = new AtomicBoolean();

    /** Confined to the thread. */
    private boolean repeating;

    PeriodicTask(String name, BooleanSupplier task) {
        this.executor =
                Supervised.executor(Thread.ofPlatform().name(name).daemon().factory());
        this.task = task;
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    void wake() {
        if (requested.compareAndSet(false, true)) {
            execute(0, () -> {
                requested.set(false);
                run();
            });
        }
    }

    private void run() {
        boolean unfinished = true;
        try {
            unfinished = task.getAsBoolean();
        } finally {
            if (unfinished && !repeating) {
                repeating = true;
                execute(PERIOD_MILLIS, () -> {
                    repeating = false;
                    run();
                });
            }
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
