package org.quorate.clusterfs.service;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.quorate.threads.Supervised;

/** Runs tasks that may block, and so must not hold the replica's lock, in order on one thread. Drops tasks after it is closed. */
final class BackgroundTasks implements Executor {
    private final ScheduledExecutorService timer;
    private final ExecutorService thread = Supervised.executor(Thread.ofPlatform()
            .name("quorate-clusterfs-sync")
            .priority(Thread.NORM_PRIORITY)
            .daemon()
            .factory());

    BackgroundTasks(ScheduledExecutorService timer) {
        this.timer = timer;
    }

    @Override
    public void execute(Runnable task) {
        unlessClosed(() -> thread.execute(task));
    }

    void later(long seconds, Runnable task) {
        unlessClosed(() -> timer.schedule(() -> execute(task), seconds, TimeUnit.SECONDS));
    }

    /** Runs a non-blocking task without queueing it behind the others. */
    void immediately(Runnable task) {
        unlessClosed(() -> timer.execute(task));
    }

    void close() {
        thread.shutdownNow();
    }

    private static void unlessClosed(Runnable submission) {
        try {
            submission.run();
        } catch (RejectedExecutionException _) {
            // The service is stopping.
        }
    }
}
