package org.quorate.support.group;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.group.GroupException;

/**
 * Matches the replies of a group's members to the requests of this node. Thread safe.
 *
 * @param <K> the id that a reply repeats; unique among the open requests
 * @param <R> a decoded reply
 */
public final class Requests<K, R> {
    private static final String LEFT = "it has left the membership";

    private record Key<K>(int nodeId, K id) {}

    private final Map<Key<K>, CompletableFuture<R>> open = new ConcurrentHashMap<>();
    private final GroupClient client;

    Requests(GroupClient client) {
        this.client = client;
    }

    /** Registers a request that the caller is about to send. The future fails like {@link #call}. */
    public CompletableFuture<R> expect(int nodeId, K id, Duration timeout) {
        var key = new Key<>(nodeId, id);
        var reply = new CompletableFuture<R>();
        open.put(key, reply);
        var _ = reply.orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
                .whenComplete((_, _) -> open.remove(key, reply));
        failAbsent();
        return reply;
    }

    /**
     * Sends a request and waits for the reply. The timeout covers both.
     *
     * @throws IOException if the ring does not accept the request, or the node is not or no longer a member
     */
    public R call(int nodeId, K id, Duration timeout, ByteBuffer request)
            throws IOException, TimeoutException, InterruptedException {
        var reply = expect(nodeId, id, timeout);
        try {
            if (!reply.isDone()) {
                client.group().send(timeout, request);
            }
            return reply.get();
        } catch (GroupException e) {
            throw new IOException(e.getMessage(), e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TimeoutException late) {
                throw late;
            }
            throw new IOException(LEFT, e);
        } finally {
            reply.cancel(false);
        }
    }

    /** Completes a request. Ignores a reply that is late, or comes from another node than the one that was asked. */
    public void replied(int sender, K id, R reply) {
        var waiting = open.get(new Key<>(sender, id));
        if (waiting != null) {
            waiting.complete(reply);
        }
    }

    void failAbsent() {
        open.forEach((key, reply) -> {
            if (!client.members().contains(key.nodeId())) {
                reply.completeExceptionally(new IOException(LEFT));
            }
        });
    }
}
