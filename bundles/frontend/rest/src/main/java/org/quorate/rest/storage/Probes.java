package org.quorate.rest.storage;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.threads.Supervised;

/**
 * Runs file system calls that block forever on a dead mount. Callers share the running probe of a key, so that such a mount occupies
 * one thread and no request. Thread safe.
 */
final class Probes<K, V> {
    private final Map<K, CompletableFuture<V>> running = new ConcurrentHashMap<>();

    /** Starts a probe, unless one with this key is running. */
    CompletableFuture<V> start(K key, Callable<V> probe) {
        var result = new CompletableFuture<V>();
        var earlier = running.putIfAbsent(key, result);
        if (earlier != null) {
            return earlier;
        }
        // A virtual thread would block its carrier.
        Thread.ofPlatform().daemon().name("quorate-storage-probe").start(Supervised.logged(() -> {
            try {
                var value = probe.call();
                running.remove(key, result);
                result.complete(value);
            } catch (Exception e) {
                running.remove(key, result);
                result.completeExceptionally(e);
            } finally {
                running.remove(key, result);
            }
        }));
        return result;
    }

    /**
     * Waits for a probe.
     *
     * @param deadline a value of {@link System#nanoTime}
     * @throws IOException if the probe fails or is still running at the deadline
     */
    static <V> V await(CompletableFuture<V> probe, long deadline) throws IOException, InterruptedException {
        try {
            return probe.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw new IOException("its file system does not respond; check the mount", e);
        } catch (ExecutionException e) {
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(
                    cause instanceof AccessDeniedException
                            ? "permission denied: " + cause.getMessage()
                            : cause.getMessage(),
                    e);
        }
    }
}
