package org.quorate.clusterfs.replica;

import java.security.MessageDigest;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Dialect;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.wire.Frame;
import org.quorate.clusterfs.wire.Operation;
import org.quorate.clusterfs.wire.OperationCodec;

/**
 * Applies delivered changes, in the same order on all members. Changes that arrive during a round wait for its end.
 *
 * <p>Unlike pmxcfs, a member that already has the leader's copy waits too. Otherwise the change of a member that is not synchronized could
 * take another place in the order there, and a change could be acknowledged that only its sender has.
 */
final class Changes {
    /** The limit for changes that wait for a round. Beyond it, adopting a whole copy costs less. */
    static final long MAX_WAITING_BYTES = 64L << 20;

    /** Changes of members that were not synchronized. */
    private final WaitingChanges waiting = new WaitingChanges(true);

    /** Changes of synchronized members; they directly follow the update. */
    private final WaitingChanges afterUpdate = new WaitingChanges(false);

    private final ReplicaState state;
    private final LockTimers locks;
    private final Divergence divergence;
    private final Merger merger;
    private final Durability durability;
    private final Survivorship survivorship;

    Changes(
            ReplicaState state,
            LockTimers locks,
            Divergence divergence,
            Merger merger,
            Durability durability,
            Survivorship survivorship) {
        this.survivorship = survivorship;
        this.state = state;
        this.locks = locks;
        this.divergence = divergence;
        this.merger = merger;
        this.durability = durability;
    }

    void delivered(Member sender, Frame.Normal frame, Effects effects) {
        switch (state.phase) {
            case Phase.Synced _ when state.synced.contains(sender) -> apply(sender, frame, effects);
            case Phase.Updating _ when state.synced.contains(sender) -> hold(afterUpdate, sender, frame, effects);
            case Phase.Synced _, Phase.Updating _, Phase.StartSync _ -> hold(waiting, sender, frame, effects);
            case Phase.Behind _ -> drop(sender, frame, Errno.EACCES, effects);
            case Phase.Fetching _, Phase.Start _, Phase.Left _ -> {} // not a member
        }
    }

    private void hold(WaitingChanges queue, Member sender, Frame.Normal frame, Effects effects) {
        queue.add(sender, frame);
        if (waiting.bytes() + afterUpdate.bytes() > MAX_WAITING_BYTES) {
            state.leave("too many changes are waiting for the synchronisation", effects);
        }
    }

    private void apply(Member sender, Frame.Normal frame, Effects effects) {
        if (!state.votes.quorate()) {
            drop(sender, frame, Errno.EACCES, effects);
            if (state.members.size() > 1) { // another member may have had quorum, and applied it
                state.move(new Phase.Behind(), "a change of " + sender + " was received without quorum", effects);
            }
            return;
        }
        Operation operation;
        try {
            operation = OperationCodec.decode(frame);
        } catch (MalformedException e) {
            // Other members may understand it, and then have another copy.
            state.leave("a change of " + sender + " cannot be read: " + e.getMessage(), effects);
            return;
        }
        switch (operation) {
            case Operation.Make(var change) -> {
                divergence.beforeChange(effects);
                boolean own = sender.equals(state.self);
                var dialect = state.confirmation.hasAll(state.members) ? Dialect.QUORATE : Dialect.PMXCFS;
                var applied = state.tree.apply(change, sender.nodeId(), frame.timeSeconds(), dialect);
                assert state.isSynced() && state.synced.contains(sender)
                        : "only synchronized members apply and send changes";
                state.tree = applied.after();
                locks.follow(applied, effects.now().nanos());
                var guarantee = Guarantee.of(
                        change, applied.before(), state.members.size() == 1, state.votes.hasAll(state.members));
                effects.add(new ReplicaEffect.Made(own, frame.count(), change, applied, guarantee));
                durability.applied(change, guarantee, sender, effects);
                survivorship.applied(applied, effects);
                divergence.applied(applied, effects);
                if (own) {
                    merger.made(change, applied, effects);
                }
            }
            case Operation.RequestUnlock(var checksum, var path) -> unlockRequested(checksum, path, effects);
        }
    }

    private void unlockRequested(byte[] checksum, String path, Effects effects) {
        var lock = state.tree.find(path);
        if (lock != null
                && Paths.isBelowLocks(lock.path())
                && state.isLowest()
                && locks.isExpired(lock, effects.now().nanos())
                && MessageDigest.isEqual(lock.checksum(), checksum)) {
            effects.add(new ReplicaEffect.Submit(new Operation.Make(new Change.Unlock(checksum, lock.path()))));
        }
    }

    /** Reports that a change is not applied, if this node sent it. */
    void drop(Member sender, Frame.Normal frame, Errno error, Effects effects) {
        if (sender.equals(state.self)) {
            effects.add(new ReplicaEffect.Dropped(frame.count(), error));
        }
    }

    /** Drops the changes that were to follow an update. A synchronized pmxcfs has applied them, and no other member has. */
    void updateAborted(Effects effects) {
        afterUpdate.take().forEach(change -> drop(change.sender(), change.frame(), Errno.EBUSY, effects));
    }

    void dropAll(Effects effects) {
        updateAborted(effects);
        waiting.take().forEach(change -> drop(change.sender(), change.frame(), Errno.EBUSY, effects));
    }

    /** Forgets all waiting changes without a report. */
    void clear() {
        waiting.take();
        afterUpdate.take();
    }

    /** A new member has not received the waiting changes. All members forget them, and each sends its own again. */
    void sendAgain(Effects effects) {
        for (var change : waiting.take()) {
            if (change.sender().equals(state.self)) {
                effects.add(new ReplicaEffect.Send(change.frame()));
            }
        }
    }

    /** Lets the changes of the members that need no update come first. */
    void updateBegan() {
        for (var change : waiting.take()) {
            (state.synced.contains(change.sender()) ? afterUpdate : waiting).add(change);
        }
    }

    /** Applies the waiting changes, except those of senders that have left. */
    void applyWaiting(Effects effects) {
        for (var change : afterUpdate.take()) {
            delivered(change.sender(), change.frame(), effects);
        }
        for (var change : waiting.take()) {
            if (state.members.contains(change.sender())) {
                delivered(change.sender(), change.frame(), effects);
            }
        }
    }
}
