package org.quorate.clusterfs.service;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginOrigin;
import org.quorate.containment.PluginQueue;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/**
 * Completes the futures of one plugin in order, on a thread of its own, because the plugin's dependent actions run on the completing
 * thread. The queue is never closed: a thread of a stopped plugin may still wait for its result. Thread safe.
 */
final class PluginResults {
    /** A plugin with this many undelivered results can request no further change. */
    static final int MAX_WAITING = 10_000;

    private final PluginOrigin origin;
    private final PluginQueue queue;
    private final AtomicInteger waiting = new AtomicInteger();

    PluginResults(PluginOrigin origin) {
        this.origin = origin;
        this.queue = new PluginQueue(origin, "ClusterTree future callback", Integer.MAX_VALUE, QueuedListener.TIMEOUT);
    }

    /** Requests a change and returns the plugin's future for it. */
    CompletableFuture<Long> of(Supplier<CompletableFuture<Long>> change) {
        if (waiting.get() >= MAX_WAITING) {
            return CompletableFuture.failedFuture(new TreeException(
                    TreeError.EBUSY,
                    "plugin " + origin + " has " + MAX_WAITING
                            + " undelivered results; an action that depends on a future must not block"));
        }
        var internal = change.get();
        var result = new CompletableFuture<Long>();
        if (internal.isDone()) {
            var _ = internal.whenComplete((version, failure) -> complete(result, version, failure));
            return result;
        }
        var _ = internal.whenComplete((version, failure) -> {
            waiting.incrementAndGet();
            PluginCalls.Action delivery = () -> {
                waiting.decrementAndGet();
                complete(result, version, failure);
            };
            queue.submit(delivery, delivery);
        });
        return result;
    }

    private static void complete(CompletableFuture<Long> result, Long version, Throwable failure) {
        switch (failure) {
            case null -> result.complete(version);
            case CompletionException wrapper
            when wrapper.getCause() != null -> result.completeExceptionally(wrapper.getCause());
            default -> result.completeExceptionally(failure);
        }
    }
}
