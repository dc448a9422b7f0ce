package org.quorate.clusterfs.replica;

import java.util.List;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.wire.Epoch;
import org.quorate.clusterfs.wire.Frame;

/**
 * Lets a member that lacks most of a large copy fetch a {@link Snapshot} as one of the {@link Learners}, while the others continue. See
 * {@code docs/design/snapshot-transfer.md}.
 */
final class SnapshotTransfer {
    private final ReplicaState state;
    private final SnapshotPolicy policy;
    private Snapshot snapshot;

    SnapshotTransfer(ReplicaState state, SnapshotPolicy policy) {
        this.state = state;
        this.policy = policy;
        this.snapshot = new Snapshot(policy);
    }

    Snapshot snapshot() {
        return snapshot;
    }

    void reset() {
        snapshot = new Snapshot(policy);
    }

    /** Tells the members of a round what this node offers, and what it has fetched. */
    void announce(Effects effects) {
        int time = effects.now().seconds();
        if (SnapshotPolicy.size(state.tree) >= policy.minBytes()) {
            effects.add(new ReplicaEffect.Send(new Frame.Offer(time, state.epoch, SnapshotPolicy.size(state.tree))));
        }
        if (snapshot.version() > 0) {
            effects.add(new ReplicaEffect.Send(new Frame.Prefetched(time, state.epoch, snapshot.version())));
        }
    }

    /**
     * Asks to become a learner instead of sending an index, if that is worthwhile, and returns whether it did. The round cannot complete
     * without the index, so no update has begun when the request is delivered.
     */
    boolean defer(StateRound round, Effects effects) {
        var source = round.source();
        if (source == null || !snapshot.isWanted(source, state.tree) || !state.isDispensable()) {
            return false;
        }
        snapshot.fetchFrom(source);
        effects.add(new ReplicaEffect.Send(new Frame.Defer(effects.now().seconds(), state.epoch)));
        return true;
    }

    void begin(Effects effects) {
        state.move(new Phase.Fetching(snapshot), "fetches a snapshot while the other members continue", effects);
        fetchNext(effects);
    }

    /** Answers a learner, if this node is its donor. */
    void serve(Frame.Fetch request, Effects effects) {
        if (request.donor() == state.self.nodeId()) {
            Updates.reply(
                            request,
                            state.tree,
                            policy.batchBytes(),
                            effects.now().seconds())
                    .forEach(part -> effects.add(new ReplicaEffect.Send(part)));
        }
    }

    void received(Member sender, Epoch request, List<Entry> entries) {
        if (awaits(sender, request)) {
            snapshot.add(entries);
        }
    }

    void batchEnded(Member sender, Frame.Fetched end, Effects effects) {
        if (awaits(sender, end.epoch())) {
            snapshot.batchEnded(end);
            fetchNext(effects);
        }
    }

    private boolean awaits(Member sender, Epoch request) {
        return state.phase instanceof Phase.Fetching && snapshot.awaits(sender, request);
    }

    void timedOut(Effects effects) {
        effects.add(new ReplicaEffect.Report("timeout while " + snapshot.text() + "; synchronizing without it"));
        snapshot.discard();
        fetchNext(effects);
    }

    private void fetchNext(Effects effects) {
        var id = state.nextEpoch(effects);
        var request = snapshot.nextRequest(effects.now().seconds(), id);
        effects.add(new ReplicaEffect.Send(
                request != null ? request : new Frame.Rejoin(effects.now().seconds(), id)));
        state.armSync(effects);
    }
}
