package org.quorate.clusterfs.service;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.quorate.threads.Supervised;

/** What may wait, and so cannot be done with the replica's guard held: on one thread, in order. Dropped once the service is going. */
final class Chores implements Executor {
    private final ScheduledExecutorService timer;
    private final ExecutorService thread = Supervised.executor(Thread.ofPlatform()
            .name("quorate-clusterfs-sync")
            .priority(Thread.NORM_PRIORITY)
            .daemon()
            .factory());

    Chores(ScheduledExecutorService timer) {
        this.timer = timer;
    }

    @Override
    public void execute(Runnable task) {
        unlessGoing(() -> thread.execute(task));
    }

    void later(long seconds, Runnable task) {
        unlessGoing(() -> timer.schedule(() -> execute(task), seconds, TimeUnit.SECONDS));
    }

    /** Not behind the others, for a task that does not wait. */
    void atOnce(Runnable task) {
        unlessGoing(() -> timer.execute(task));
    }

    void close() {
        thread.shutdownNow();
    }

    private static void unlessGoing(Runnable submission) {
        try {
            submission.run();
        } catch (RejectedExecutionException _) {
            // The service is going.
        }
    }
}
