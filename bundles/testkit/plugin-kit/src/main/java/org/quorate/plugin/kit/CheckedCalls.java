package org.quorate.plugin.kit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Calls a plugin on a platform thread, as a node does, and fails the test if it throws, returns null or blocks. */
final class CheckedCalls {
    private CheckedCalls() {}

    /** One of several tasks that run at the same time. */
    interface Task {
        void run(int index) throws Exception;
    }

    static <T> T call(String operation, Duration limit, Callable<@Nullable T> call) throws InterruptedException {
        var task = start(operation, call);
        try {
            var result = task.get(limit.toNanos(), TimeUnit.NANOSECONDS);
            if (result == null) {
                throw new AssertionError(operation + " returned null");
            }
            return result;
        } catch (ExecutionException e) {
            throw new AssertionError(operation + " threw " + e.getCause() + "; it must return a result", e.getCause());
        } catch (TimeoutException e) {
            throw new AssertionError(operation + " did not return within " + limit.toMillis()
                    + " ms; it must return when its timeout expires");
        } finally {
            task.cancel(true);
        }
    }

    /**
     * Calls on an interrupted thread, and fails if the interrupt is lost.
     *
     * @param thrown the result if the call throws {@link InterruptedException}
     */
    static <T> T interrupted(String operation, Duration limit, T thrown, Callable<@Nullable T> call)
            throws InterruptedException {
        record Outcome<R>(R result, boolean kept) {}
        Outcome<T> outcome = call("interrupted " + operation, limit, () -> {
            Thread.currentThread().interrupt();
            try {
                var result = call.call();
                return result == null ? null : new Outcome<>(result, Thread.interrupted());
            } catch (InterruptedException _) {
                return new Outcome<>(thrown, true);
            }
        });
        if (!outcome.kept()) {
            throw new AssertionError(operation
                    + " swallowed an interrupt; it must throw InterruptedException or keep the interrupt status");
        }
        return outcome.result();
    }

    /** Runs the task on {@code count} threads that start together, and throws the first failure. */
    static void concurrently(int count, Task task) throws InterruptedException {
        var barrier = new CyclicBarrier(count);
        List<FutureTask<@Nullable Boolean>> tasks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int index = i;
            tasks.add(start("caller " + index, () -> {
                barrier.await();
                task.run(index);
                return true;
            }));
        }
        try {
            for (var each : tasks) {
                each.get();
            }
        } catch (ExecutionException e) {
            throw new AssertionError("with " + count + " concurrent callers: " + e.getCause(), e.getCause());
        } finally {
            tasks.forEach(each -> each.cancel(true));
        }
    }

    private static <T> FutureTask<@Nullable T> start(String name, Callable<@Nullable T> call) {
        var task = new FutureTask<@Nullable T>(call);
        Thread.ofPlatform().name("contract " + name).daemon().start(task);
        return task;
    }
}
