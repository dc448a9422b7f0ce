package org.quorate.threads;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs a task a fixed time after it is requested, so that an idle component needs no periodic timer. Requests during that time share
 * the run. A task that throws runs again. Thread safe.
 */
public final class DelayedTask {
    private final ScheduledExecutorService executor;
    private final Duration delay;
    private final Runnable task;
    private final AtomicBoolean pending = new AtomicBoolean();

    /** Creates the task without scheduling it. The executor must log failures, as {@link Supervised#executor} does. */
    public DelayedTask(ScheduledExecutorService executor, Duration delay, Runnable task) {
        this.executor = executor;
        this.delay = delay;
        this.task = task;
    }

    /** Ensures that a run starts after this call, unless the executor is shut down. Does not block; the task itself may call it. */
    @SuppressWarnings("FutureReturnValueIgnored") // the executor logs failures
    public void request() {
        if (pending.compareAndSet(false, true)) {
            try {
                executor.schedule(this::run, delay.toNanos(), TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException _) {
                // The owner has stopped.
            }
        }
    }

    private void run() {
        pending.set(false);
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            request();
            throw e;
        }
    }
}
