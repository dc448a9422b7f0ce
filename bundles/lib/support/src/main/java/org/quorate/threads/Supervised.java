package org.quorate.threads;

import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.quorate.node.FatalErrors;

/**
 * Keeps background work from dying silently. Each method logs any exception or error of the work, with its stack trace,
 * and then either continues or stops the node. A wrapped task or loop can be run once.
 */
public final class Supervised {
    private static final Duration RESTART_DELAY = Duration.ofSeconds(1);

    /** Null outside a node, for example in unit tests. */
    private static volatile @Nullable FatalErrors node;

    private Supervised() {}

    /** Sets how {@link #vital} stops the node. Called by the node runtime when it starts. */
    public static void stopNodeWith(FatalErrors errors) {
        node = errors;
    }

    /**
     * Creates an executor with one thread that logs each failed task. A periodic task keeps its schedule after a failure,
     * whereas the JDK's executors cancel it and store the failure in a future that is rarely read.
     */
    public static ScheduledThreadPoolExecutor executor(ThreadFactory thread) {
        return new SupervisedExecutor(task -> dropBorrowedLoader(thread.newThread(task)));
    }

    /** Wraps a task so that its failure is logged and the calling thread continues. */
    public static Runnable logged(Runnable task) {
        var failures = new FailureLog("the node continues");
        return once(() -> {
            try {
                task.run();
            } catch (Throwable failure) {
                failures.report(failure);
            }
        });
    }

    /**
     * Wraps the main loop of a thread so that it starts again one second after a failure. The thread exits when the loop
     * returns, or when it is interrupted during that second.
     */
    public static Runnable restarting(Runnable loop) {
        return restarting(loop, RESTART_DELAY);
    }

    static Runnable restarting(Runnable loop, Duration delay) {
        var failures = new FailureLog("the thread restarts");
        return once(() -> {
            while (true) {
                try {
                    loop.run();
                    return;
                } catch (Throwable failure) {
                    failures.report(failure);
                }
                try {
                    Thread.sleep(delay);
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                    return;
                }
            }
        });
    }

    /** Wraps the main loop of a thread whose state cannot be trusted after a failure: the node stops with exit code 1. */
    public static Runnable vital(Runnable loop) {
        return once(() -> {
            try {
                loop.run();
            } catch (Throwable failure) {
                new FailureLog("the node stops").report(failure);
                var errors = node;
                if (errors != null) {
                    errors.stopNode(
                            "the node cannot run without thread "
                                    + Thread.currentThread().getName() + "; see the log and restart the node",
                            1);
                }
            }
        });
    }

    /**
     * Drops the work when it starts. A terminated thread keeps its task, and Felix keeps a thread that has lost a race to load a
     * class; together they would keep the thread's bundle in memory after an update.
     */
    private static Runnable once(Runnable work) {
        var pending = new AtomicReference<@Nullable Runnable>(work);
        return () -> {
            var taken = pending.getAndSet(null);
            if (taken == null) {
                throw new IllegalStateException("a supervised task can be run only once; wrap it again");
            }
            dropBorrowedLoader(Thread.currentThread());
            taken.run();
        };
    }

    private static Thread dropBorrowedLoader(Thread thread) {
        if (thread.getContextClassLoader() instanceof BorrowedLoader) {
            thread.setContextClassLoader(ClassLoader.getSystemClassLoader());
        }
        return thread;
    }
}
