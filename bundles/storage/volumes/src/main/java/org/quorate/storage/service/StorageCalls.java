package org.quorate.storage.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.spi.storage.StorageDriver;
import org.quorate.storage.StorageException;
import org.quorate.threads.Supervised;

/**
 * Runs calls that can block forever on a dead mount, each on a platform thread and with a timeout. A storage has a limited number of
 * running calls, and gets no new one while a call is overdue. Other storages are not affected. Thread safe.
 */
final class StorageCalls {
    /** The limit per storage, for queries and for changes. */
    static final int MAX_RUNNING = 4;

    static final String NO_RESPONSE = "it does not respond; check the mount, server or device";

    /** A call of a driver. */
    @FunctionalInterface
    interface Call<T> {
        T call() throws StorageException, InterruptedException;
    }

    /**
     * Describes a call.
     *
     * @param target identifies the storage
     * @param change whether the call may be slow; such calls cannot keep queries from running
     */
    record Limits(Object target, boolean change, Duration timeout) {}

    private record Running(Limits limits, long deadline, Thread thread) {}

    private final List<Running> running = new ArrayList<>();

    /** Calls built-in code. A dead mount is not a fault of this bundle, so {@link PluginCalls} is not used. */
    <T> T builtIn(Limits limits, Call<T> call) throws StorageException, InterruptedException {
        long deadline = System.nanoTime() + limits.timeout().toNanos();
        var task = new FutureTask<>(() -> admitted(limits, deadline, call));
        Thread.ofPlatform().daemon().name("quorate-storage-call").start(Supervised.logged(task));
        try {
            return task.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new StorageException(NO_RESPONSE, e);
        } catch (ExecutionException e) {
            throw failure(e);
        } finally {
            task.cancel(true);
        }
    }

    /** A test of one item, which can block forever. */
    @FunctionalInterface
    interface Test<T> {
        boolean test(T item) throws StorageException, InterruptedException;
    }

    /** The item that a scan is testing, and when that times out. */
    private record Step(int index, long deadline) {}

    /**
     * Returns the first item that passes a test. One thread tests all of them, each with its own limits. An item whose test fails or times
     * out is skipped, and only a timeout takes another thread.
     */
    <T> Optional<T> first(List<T> items, Function<T, Limits> limits, Test<T> test)
            throws StorageException, InterruptedException {
        IntFunction<Step> begin = index -> new Step(
                index,
                System.nanoTime()
                        + limits.apply(items.get(Math.min(index, items.size() - 1)))
                                .timeout()
                                .toNanos());
        for (int from = 0; from < items.size(); ) {
            var current = new AtomicReference<>(begin.apply(from));
            var task = new FutureTask<Optional<T>>(() -> {
                for (var step = current.get(); step.index() >= 0 && step.index() < items.size(); step = current.get()) {
                    var item = items.get(step.index());
                    if (passes(limits.apply(item), step.deadline(), () -> test.test(item))) {
                        return Optional.of(item);
                    }
                    current.compareAndSet(step, begin.apply(step.index() + 1));
                }
                return Optional.empty();
            });
            Thread.ofPlatform().daemon().name("quorate-storage-call").start(Supervised.logged(task));
            try {
                from = awaitOverdue(task, current).index() + 1;
                if (task.isDone() && task.get().isPresent()) {
                    return task.get();
                }
            } catch (ExecutionException e) {
                throw failure(e);
            } finally {
                task.cancel(true);
            }
        }
        return Optional.empty();
    }

    private boolean passes(Limits limits, long deadline, Call<Boolean> call) throws InterruptedException {
        try {
            return admitted(limits, deadline, call);
        } catch (StorageException _) {
            return false;
        }
    }

    /** Waits until a scan has ended or a step is overdue, and returns its last step. The scan takes no step after that one. */
    private static Step awaitOverdue(FutureTask<?> task, AtomicReference<Step> current)
            throws ExecutionException, InterruptedException {
        while (true) {
            var step = current.get();
            try {
                task.get(step.deadline() - System.nanoTime(), TimeUnit.NANOSECONDS);
                return current.get();
            } catch (TimeoutException _) {
                if (current.compareAndSet(step, new Step(-1, 0))) {
                    return step;
                }
            }
        }
    }

    /** Calls a plugin. */
    <T> T plugin(StorageDriver driver, String operation, Limits limits, Call<T> call)
            throws StorageException, InterruptedException {
        long deadline = System.nanoTime() + limits.timeout().toNanos();
        try {
            return PluginCalls.call(
                    driver,
                    "StorageDriver." + operation,
                    limits.timeout(),
                    StorageException.class,
                    () -> admitted(limits, deadline, call));
        } catch (PluginFaultException e) {
            throw new StorageException(e.getMessage() + "; see the node's log", e);
        }
    }

    static StorageException failure(ExecutionException e) {
        return e.getCause() instanceof StorageException expected
                ? expected
                : new StorageException("unexpected failure: " + e.getCause(), e);
    }

    private <T> T admitted(Limits limits, long deadline, Call<T> call) throws StorageException, InterruptedException {
        var entry = new Running(limits, deadline, Thread.currentThread());
        enter(entry);
        try {
            return call.call();
        } finally {
            leave(entry);
        }
    }

    private synchronized void enter(Running entry) throws StorageException, InterruptedException {
        while (true) {
            long now = System.nanoTime();
            var others = running.stream()
                    .filter(other ->
                            other.limits().target().equals(entry.limits().target()))
                    .toList();
            if (entry.deadline() - now <= 0 || others.stream().anyMatch(other -> other.deadline() - now <= 0)) {
                throw new StorageException(NO_RESPONSE);
            }
            if (others.stream()
                            .filter(other ->
                                    other.limits().change() == entry.limits().change())
                            .count()
                    < MAX_RUNNING) {
                running.add(entry);
                return;
            }
            TimeUnit.NANOSECONDS.timedWait(this, entry.deadline() - now);
        }
    }

    private synchronized void leave(Running entry) {
        running.remove(entry);
        notifyAll();
    }
}
