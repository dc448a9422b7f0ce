package org.quorate.ipc.corosync;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.group.client.RingChange;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;

/** Combines ring changes and vote tallies into the events that corosync's clients expect. Thread safe; listeners must not block. */
final class ClusterView implements QuorumListener {
    /** A ring with the tally that belongs to it. */
    record State(RingChange ring, QuorumStatus tally) {
        boolean isCounted() {
            return !tally.provider().equals(QuorumStatus.NO_PROVIDER);
        }
    }

    /** Called in order, with the lock of the view held. */
    interface Listener {
        /** Reports a ring, after the changes of its groups. */
        default void ringFormed(RingChange ring) {}

        /** Reports each tally of the current ring. */
        default void counted(State previous, State next) {}
    }

    private final Set<Listener> listeners = new HashSet<>();
    private final SortedMap<Integer, Integer> votesOfKnownNodes = new TreeMap<>(Integer::compareUnsigned);
    private @Nullable RingChange ring;
    private @Nullable QuorumStatus tally;
    private @Nullable State state;

    synchronized void ringFormed(RingChange next) {
        ring = next;
        listeners.forEach(listener -> listener.ringFormed(next));
        combine();
    }

    @Override
    public synchronized void quorumChanged(QuorumStatus next) {
        tally = next;
        combine();
    }

    /** A tally without nodes means that the votes are no longer counted, which applies to any ring. */
    private void combine() {
        if (ring == null || tally == null) {
            return;
        }
        var next = new State(ring, tally);
        if (!next.isCounted()
                || tally.ring().equals(ring.ring())
                || (state != null && tally.nodes().isEmpty())) {
            tally.nodes().forEach(node -> votesOfKnownNodes.put(node.nodeId(), node.votes()));
            var previous = Objects.requireNonNullElse(state, next);
            state = next;
            listeners.forEach(listener -> listener.counted(previous, next));
        }
    }

    /** Returns whether the first ring has been counted. */
    synchronized boolean isReady() {
        return state != null;
    }

    synchronized State state() {
        return Objects.requireNonNull(state, "clients are admitted after the first ring");
    }

    /** Returns the latest ring, which may not be counted yet. */
    synchronized RingChange ring() {
        return Objects.requireNonNull(ring, "clients are admitted after the first ring");
    }

    /** Returns the last known votes of all nodes that have been members. */
    synchronized SortedMap<Integer, Integer> votes() {
        return new TreeMap<>(votesOfKnownNodes);
    }

    synchronized void add(Listener listener) {
        listeners.add(listener);
    }

    synchronized boolean remove(Listener listener) {
        return listeners.remove(listener);
    }

    /** Handles the tracking flags of quorum and votequorum. No change is reported between the present state and the tracking. */
    synchronized Status track(int flags, Listener listener, Consumer<State> present) {
        boolean tracking = listeners.contains(listener);
        if ((flags & 3) != 0) {
            present.accept(state());
        }
        if ((flags & 6) != 0) {
            listeners.add(listener);
        }
        return tracking ? Status.EXIST : Status.OK;
    }
}
