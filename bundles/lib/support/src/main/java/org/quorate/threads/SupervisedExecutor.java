package org.quorate.threads;

import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Logs failed tasks. The superclass routes {@code execute} and {@code submit} through the {@code schedule} methods. */
final class SupervisedExecutor extends ScheduledThreadPoolExecutor {
    private final FailureLog failures = new FailureLog("its other tasks continue");

    SupervisedExecutor(ThreadFactory thread) {
        super(1, thread);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        Callable<Boolean> call = () -> {
            task.run();
            return true;
        };
        return schedule(call, delay, unit);
    }

    @Override
    public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
        Callable<V> reporting = () -> {
            try {
                return task.call();
            } catch (Throwable failure) {
                report(failures, failure);
                throw failure; // for a caller that reads the future
            }
        };
        return super.schedule(reporting, delay, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long initialDelay, long period, TimeUnit unit) {
        return super.scheduleAtFixedRate(surviving(task), initialDelay, period, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long initialDelay, long delay, TimeUnit unit) {
        return super.scheduleWithFixedDelay(surviving(task), initialDelay, delay, unit);
    }

    private Runnable surviving(Runnable task) {
        var ofTask = new FailureLog("the task runs again as scheduled");
        return () -> {
            try {
                task.run();
            } catch (Throwable failure) {
                report(ofTask, failure);
            }
        };
    }

    /** Logs a failure, unless the shutdown interrupted the task or kept it from scheduling its successor. */
    private void report(FailureLog log, Throwable failure) {
        boolean stopped = failure instanceof RejectedExecutionException || failure instanceof InterruptedException;
        if (!(stopped && isShutdown())) {
            log.report(failure);
        }
    }
}
