package org.quorate.rename;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.threads.Supervised;

/** Runs a round after each change, and repeats it every second while it returns true. */
final class Loop {
    private static final long RETRY_MILLIS = 1000;

    interface Round {
        boolean run() throws InterruptedException;
    }

    final ScheduledThreadPoolExecutor executor;
    private final Round round;
    private final AtomicBoolean woken = new AtomicBoolean();
    private final AtomicBoolean repeating = new AtomicBoolean();

    Loop(String name, Round round) {
        this.executor = Supervised.executor(Thread.ofVirtual().name(name).factory());
        this.round = round;
        executor.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    }

    void wake() {
        schedule(woken, 0);
    }

    private void schedule(AtomicBoolean scheduled, long millis) {
        if (scheduled.compareAndSet(false, true)) {
            var _ = executor.schedule(() -> run(scheduled), millis, TimeUnit.MILLISECONDS);
        }
    }

    private void run(AtomicBoolean scheduled) {
        scheduled.set(false);
        boolean again = true;
        try {
            again = round.run();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            if (again) {
                schedule(repeating, RETRY_MILLIS);
            }
        }
    }
}
