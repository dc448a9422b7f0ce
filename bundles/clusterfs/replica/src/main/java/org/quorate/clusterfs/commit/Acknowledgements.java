package org.quorate.clusterfs.commit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.clusterfs.replica.Replica;
import org.quorate.clusterfs.tree.Change;

/**
 * Decides when this node acknowledges a change that it has applied. Three conditions must hold: the change is
 * {@linkplain Replica#durableVersion durable}, all ring members have received it, and the node is still quorate.
 *
 * @param <R> a request
 */
public final class Acknowledgements<R> {
    private final ArrayDeque<Pending<R>> queue = new ArrayDeque<>();

    /** A request that is applied and not yet acknowledged. */
    public static final class Pending<R> {
        private final R request;
        private final long version;
        private boolean received;

        private Pending(R request, long version) {
            this.request = request;
            this.version = version;
        }

        public R request() {
            return request;
        }
    }

    /** The requests to acknowledge, and those that fail because quorum is lost. */
    public record Decision<R>(List<R> acknowledged, List<R> inquorate) {}

    /** Returns whether a change waits for the disks and the members. Creating an empty file does not, as in a local file system. */
    public static boolean isDurable(Change change) {
        return !(change instanceof Change.Create);
    }

    /** Begins to track a durable request, after which the copy has this version. */
    public Pending<R> applied(R request, long version) {
        var pending = new Pending<>(request, version);
        queue.add(pending);
        return pending;
    }

    /** Notes that all ring members have received the change. It counts from the next {@link #decide}. */
    public void received(Pending<R> pending) {
        pending.received = true;
    }

    /** Settles the received changes, in order. Call it only while the local copy is known to be the group's. */
    public Decision<R> decide(boolean quorate, long durableVersion) {
        var decision = new Decision<R>(new ArrayList<>(), new ArrayList<>());
        for (var next = queue.peek();
                next != null && next.received && (!quorate || next.version <= durableVersion);
                next = queue.peek()) {
            (quorate ? decision.acknowledged : decision.inquorate).add(queue.remove().request);
        }
        return decision;
    }

    /** Forgets the oldest requests that have failed otherwise, so that a stalled quorum does not accumulate them. */
    public void forget(Predicate<R> failed) {
        while (!queue.isEmpty() && failed.test(queue.element().request)) {
            queue.remove();
        }
    }

    /** Returns the oldest request that is not acknowledged. */
    public Optional<R> oldest() {
        return Optional.ofNullable(queue.peek()).map(Pending::request);
    }

    /** Returns all requests, which can never be acknowledged: another copy has won, or the node has left the group. */
    public List<R> abandon() {
        var abandoned = queue.stream().map(Pending::request).toList();
        queue.clear();
        return abandoned;
    }
}
