package org.quorate.support;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Queries many objects one after the other, but lets the queries overlap when one is slow, so that their timeouts do not add up. */
public final class Overlapping {
    private static final long HEAD_START_MILLIS = 50;

    private Overlapping() {}

    /** A query that has a timeout of its own. It runs on a virtual thread, and must not block in a file system. */
    @FunctionalInterface
    public interface Query<T, R> {
        /** Queries one object. */
        R apply(T object) throws InterruptedException;
    }

    /** Returns the results in the order of the objects. An unchecked exception of a query is passed to the caller. */
    public static <T, R> List<R> map(List<T> objects, Query<T, R> query) throws InterruptedException {
        var tasks = new ArrayList<FutureTask<R>>();
        try {
            for (var object : objects) {
                var task = new FutureTask<>(() -> query.apply(object));
                tasks.add(task);
                Thread.ofVirtual().name("quorate-query").start(task).join(HEAD_START_MILLIS);
            }
            var results = new ArrayList<R>();
            for (var task : tasks) {
                results.add(task.get());
            }
            return results;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
        } finally {
            tasks.forEach(task -> task.cancel(true));
        }
    }
}
