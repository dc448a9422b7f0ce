package org.quorate.support;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.quorate.tree.ClusterTree;

/** Waits until the file system of a restarted node is writable and current. */
public final class CatchUp {
    private static final long RETRY_MILLIS = 20;

    private CatchUp() {}

    /** Returns a future that completes when a barrier has passed through the cluster, or after the timeout. Cancel it to end the wait. */
    public static CompletableFuture<Void> of(ClusterTree tree, Duration timeout) {
        var done = new CompletableFuture<Void>();
        if (timeout.isPositive()) {
            var _ = done.completeOnTimeout(null, timeout.toNanos(), TimeUnit.NANOSECONDS);
            attemptLater(tree, done);
        } else {
            done.complete(null);
        }
        return done;
    }

    private static void attemptLater(ClusterTree tree, CompletableFuture<Void> done) {
        CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                .execute(() -> {
                    if (!done.isDone()) {
                        var _ = tree.sync().whenComplete((_, failure) -> {
                            if (failure == null) {
                                done.complete(null);
                            } else {
                                attemptLater(tree, done);
                            }
                        });
                    }
                });
    }
}
