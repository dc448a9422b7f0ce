package org.quorate.clusterfs.commit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.clusterfs.replica.Sharing;
import org.quorate.clusterfs.tree.Change;

/**
 * Decides when this node acknowledges a change that it has applied. Three conditions must hold: the change is on the local disk,
 * all ring members have received it, and the node is still quorate when it learns that its copy is the group's.
 *
 * @param <R> a request
 */
public final class Acknowledgements<R> {
    private final Sharing<Pending<R>> replication = new Sharing<>();

    /** A request that is applied and not yet acknowledged. */
    public static final class Pending<R> {
        private final R request;
        private boolean stored;
        private boolean replicated;

        private Pending(R request) {
            this.request = request;
        }

        public R request() {
            return request;
        }
    }

    /** The requests to acknowledge, and those that fail because quorum is lost. */
    public record Decision<R>(List<R> acknowledged, List<R> inquorate) {}

    /** Returns whether a change waits for the disk and the members. Creating an empty file does not, as in a local file system. */
    public static boolean isDurable(Change change) {
        return !(change instanceof Change.Create);
    }

    /** Begins to track a durable request that this node has applied. */
    public Pending<R> applied(R request) {
        var pending = new Pending<>(request);
        replication.made(pending);
        return pending;
    }

    /** Notes that the change is on the local disk, and returns whether the request is to be acknowledged now. */
    public boolean stored(Pending<R> pending) {
        pending.stored = true;
        return pending.replicated;
    }

    /** Notes that all ring members have received the change. It counts from the next {@link #decide}. */
    public void received(Pending<R> pending) {
        replication.received(pending);
    }

    /** Settles the received changes. Call it only while the local copy is known to be the group's. */
    public Decision<R> decide(boolean quorate) {
        var decision = new Decision<R>(new ArrayList<>(), new ArrayList<>());
        for (var pending : replication.shared()) {
            pending.replicated = quorate;
            if (!quorate) {
                decision.inquorate.add(pending.request);
            } else if (pending.stored) {
                decision.acknowledged.add(pending.request);
            }
        }
        return decision;
    }

    /** Returns the oldest request that the other members are not known to have. */
    public Optional<R> oldestUnreplicated() {
        return replication.oldest().map(Pending::request);
    }

    /** Returns the unreplicated requests, which can never be acknowledged: another copy has won, or the node has left the group. */
    public List<R> abandon() {
        return replication.lost().stream().map(Pending::request).toList();
    }
}
