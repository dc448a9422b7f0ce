package org.quorate.tools.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.launcher.StartException;

/** Runs a task for several nodes concurrently. */
final class Parallel {
    /** A task for one node. */
    interface Task<T> {
        T on(int node) throws StartException, InterruptedException;
    }

    private Parallel() {}

    /**
     * Waits for all tasks.
     *
     * @return the results in the order of the nodes
     * @throws StartException the first failure in that order
     */
    static <T> List<T> on(List<Integer> nodes, Task<T> task) throws StartException, InterruptedException {
        try (var threads = Executors.newCachedThreadPool()) {
            List<Future<T>> futures = new ArrayList<>();
            for (int node : nodes) {
                futures.add(threads.submit(() -> task.on(node)));
            }
            List<T> results = new ArrayList<>();
            for (Future<T> future : futures) {
                results.add(future.get());
            }
            return results;
        } catch (ExecutionException e) {
            throw failure(e);
        }
    }

    /** Runs a task that may block in a mount. After a timeout, its thread remains until the cluster is stopped. */
    static <T> T within(Duration timeout, int node, Task<T> task) throws StartException, InterruptedException {
        return result(begin(() -> task.on(node)), timeout, "a file operation on n" + node);
    }

    /** Starts a task in the background. */
    static <T> FutureTask<T> begin(Callable<T> task) {
        var result = new FutureTask<>(task);
        Thread.ofPlatform().name("bench-task").daemon().start(result);
        return result;
    }

    /** Waits for a task, which {@code what} names in the error message. */
    static <T> T result(FutureTask<T> result, Duration timeout, String what)
            throws StartException, InterruptedException {
        try {
            return result.get(timeout.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw failure(e);
        } catch (TimeoutException _) {
            throw StartException.environment(
                    what + " did not complete within " + timeout.toSeconds() + " s; see the logs of the nodes");
        }
    }

    private static StartException failure(ExecutionException e) throws InterruptedException {
        return switch (e.getCause()) {
            case StartException failed -> failed;
            case InterruptedException interrupted -> throw interrupted;
            case null, default -> throw new IllegalStateException(e.getCause());
        };
    }
}
