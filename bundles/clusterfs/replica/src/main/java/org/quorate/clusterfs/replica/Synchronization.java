package org.quorate.clusterfs.replica;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.DamagedTreeException;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Epoch;
import org.quorate.clusterfs.wire.Frame;

/**
 * Brings all members to one copy after a change of the membership. The lowest member starts a round, all members describe their copies,
 * all elect the same leader, and the leader sends what the others lack. Members other than pmxcfs then confirm their ring.
 */
final class Synchronization {
    /** How long a node that missed changes waits for a round after quorum has returned. A node that has brought it may be joining. */
    private static final long BEHIND_NANOS = 250_000_000L;

    /** How long acknowledgements wait for the confirmation of the ring. Then a branch protects them. */
    private static final long CONFIRM_NANOS = 1_000_000_000L;

    /** While updates arrive, the timeout is extended at this interval rather than for each of them. */
    private static final long EXTEND_NANOS = 3_000_000_000L;

    private final ReplicaState state;
    private final Changes changes;
    private final Divergence divergence;
    private final Durability durability;
    private final SnapshotTransfer transfer;
    private final Verification verification;
    private final LockTimers locks;
    private final Merger merger;
    private final Survivorship survivorship;
    private final ReturnedLocks returnedLocks;
    private final PendingRenames renames;

    /** The members that have had this node's copy, and have not left since. */
    private final Set<Member> sharing = new HashSet<>();

    private long extendedNanos;

    Synchronization(
            ReplicaState state,
            Changes changes,
            Divergence divergence,
            Durability durability,
            SnapshotTransfer transfer,
            Verification verification,
            LockTimers locks,
            Merger merger,
            Survivorship survivorship,
            ReturnedLocks returnedLocks,
            PendingRenames renames) {
        this.state = state;
        this.changes = changes;
        this.divergence = divergence;
        this.durability = durability;
        this.transfer = transfer;
        this.verification = verification;
        this.locks = locks;
        this.merger = merger;
        this.survivorship = survivorship;
        this.returnedLocks = returnedLocks;
        this.renames = renames;
    }

    /** Forgets the members, because this node joins or becomes a learner. */
    void withdraw() {
        state.members.clear();
        state.synced.clear();
        state.confirmation.clear();
        changes.clear();
        durability.joining();
        survivorship.withdrawn();
        locks.mayMissRenewals();
        divergence.separated();
        separated();
    }

    /** Notes that this node's copy can continue elsewhere, in another way. */
    private void separated() {
        renames.separated();
        state.confirmation.revoke();
    }

    void membershipChanged(ReplicaEvent.MembershipChanged changed, Effects effects) {
        var members = state.members;
        boolean member = changed.members().contains(state.self);
        boolean allSynced = state.confirmation.hasAll(members) && members.containsAll(changed.members());
        state.confirmation.clear();
        state.confirmation.nodesDown(changed.down(), state.votes);
        survivorship.membersChanged();
        var staying = new ArrayList<>(changed.members());
        staying.removeAll(changed.joined());
        if (sharing.retainAll(staying)) {
            divergence.separated();
            separated();
        }
        if (!changed.joined().isEmpty()) {
            renames.contested();
        }
        divergence.sharedWith(durability.storedVersions(), effects);
        divergence.remaining(staying, effects);
        var why = changed.members().stream().map(Member::toString).collect(Collectors.joining(", ", "members ", ""));
        if (allSynced && member && changed.joined().isEmpty()) {
            continueWithoutRound(changed.members(), why, effects);
            return;
        }
        divergence.roundBegins();
        state.epoch = state.nextEpoch(effects);
        verification.forget();
        changes.updateAborted(effects);
        members.clear();
        members.addAll(changed.members());
        state.synced.clear();
        durability.restart(List.of(state.self));
        if (!member) {
            state.leave("the group continued without this node", effects);
            return;
        }
        if (members.size() == 1) {
            state.synced.add(state.self);
            becomeSynced(why, divergence.acknowledged(), effects);
            return;
        }
        if (!changed.joined().isEmpty()) {
            changes.sendAgain(effects);
        }
        state.move(new Phase.StartSync(new StateRound(List.copyOf(members))), why, effects);
        if (state.isLowest()) {
            effects.add(new ReplicaEffect.Send(new Frame.SyncStart(effects.now().seconds(), state.epoch)));
        }
        state.armSync(effects);
    }

    /** The group delivers the same messages to all remaining members before it reports a departure, so they are still equal. */
    private void continueWithoutRound(List<Member> remaining, String why, Effects effects) {
        state.members.retainAll(remaining);
        state.synced.retainAll(remaining);
        durability.membersLeft();
        if (state.phase instanceof Phase.Behind && state.members.size() == 1) {
            // Safe: no remaining member has the dropped changes, and none was acknowledged without this node's report.
            becomeSynced(why, divergence.acknowledged(), effects);
            return;
        }
        divergence.follow(divergence.acknowledged(), effects);
        state.move(state.phase, why, effects);
        verification.schedule(effects);
        confirm(effects);
    }

    void counted(RingVotes count, Effects effects) {
        boolean wasQuorate = state.votes.quorate();
        var lacked = state.lacking();
        state.votes = count;
        confirm(effects);
        divergence.follow(divergence.acknowledged(), effects);
        if (!state.lacking().equals(lacked)) {
            state.move(state.phase, "the votes have changed", effects);
        }
        if (count.quorate() && !wasQuorate && state.phase instanceof Phase.Behind) {
            state.arm(ReplicaTimer.SYNC, BEHIND_NANOS, effects);
        }
    }

    private void confirm(Effects effects) {
        if (!state.isSynced()) {
            return;
        }
        boolean outdated = state.confirmation.isOutdated(state.votes, state.members);
        long ring = outdated ? 0 : divergence.ringToConfirm(state.confirmation.isClaimedByOthers(state.self));
        if (state.confirmation.mustSend(ring)) {
            divergence.confirming(ring, effects);
            effects.add(new ReplicaEffect.Send(new Frame.Confirm(effects.now().seconds(), ring, state.members.size())));
            if ((outdated || state.members.size() > 1)
                    && durability.olderMembers().isEmpty()) {
                state.arm(ReplicaTimer.SYNC, CONFIRM_NANOS, effects);
            }
        }
    }

    void confirmed(Member sender, Frame.Confirm confirm, Effects effects) {
        if (confirm.members() != state.members.size() || !(state.isSynced() || state.phase instanceof Phase.Behind)) {
            return; // of an earlier membership
        }
        long ring = state.confirmation.add(sender, confirm.ring(), state.members);
        if (state.isSynced() && ring > 0) {
            divergence.confirmed(ring, effects);
            durability.confirmed();
        }
        confirm(effects);
    }

    void roundStarted(Member sender, Frame.SyncStart start, Effects effects) {
        state.learners.roundStarted(start.epoch());
        if (!(state.phase instanceof Phase.StartSync(var round))) {
            return; // the round has ended here
        }
        if (renames.areUnsafe()) {
            state.rejoin("a rename is under way, and another copy may lack the content of its file", effects);
            return;
        }
        if (sender.nodeId() != state.members.first().nodeId()) {
            effects.add(new ReplicaEffect.Report("synchronisation started by " + sender + ", not by the lowest node"));
        }
        round.begin(start.epoch());
        state.epoch = start.epoch();
        if (!round.silent().isEmpty()) {
            effects.add(new ReplicaEffect.Report(
                    "synchronisation continues without " + round.silent() + ", which sent no state; see its log"));
        }
        transfer.announce(effects);
        effects.add(new ReplicaEffect.Send(new Frame.Origin(
                effects.now().seconds(),
                state.epoch,
                divergence.ancestry(survivorship.witnessed(), effects.now().seconds()))));
        describeCopy(round, effects);
        state.armSync(effects);
    }

    /** Sends this node's summary and its index, each as soon as it is due. */
    private void describeCopy(StateRound round, Effects effects) {
        int time = effects.now().seconds();
        var presented = round.presented();
        if (presented == null) {
            presented = divergence.presented(round);
            if (presented == null) {
                return;
            }
            round.present(presented);
            effects.add(new ReplicaEffect.Send(
                    new Frame.Summary(time, state.epoch, presented.index().summary())));
        }
        if (round.isStateDue(state.self)) {
            round.stateSent();
            if (!transfer.defer(round, effects)) {
                StateRound.frames(presented.index().bytes(), time, state.epoch)
                        .forEach(frame -> effects.add(new ReplicaEffect.Send(frame)));
            }
        }
    }

    /** Adds a member's frame to the round to which it belongs, unless that has ended. */
    void received(Frame.Sync frame, Consumer<StateRound> add, Effects effects) {
        if (state.phase instanceof Phase.StartSync(var round) && frame.epoch().equals(round.epoch())) {
            add.accept(round);
            describeCopy(round, effects);
            if (round.isComplete()) {
                decide(round, effects);
            }
        }
    }

    private void decide(StateRound round, Effects effects) {
        if (!round.present().contains(state.self)) {
            state.leave("the other members continued without waiting for this node's state", effects);
            return;
        }
        Verdict verdict;
        try {
            verdict = round.verdict();
        } catch (MalformedException e) {
            state.leave("no member sent a readable state", effects);
            return;
        }
        for (var member : verdict.unreadable()) {
            effects.add(new ReplicaEffect.Report("state of " + member + " cannot be read"));
        }
        if (round.hasPmxcfs()) {
            divergence.metPmxcfs(effects);
        }
        survivorship.met(round, verdict);
        var older = round.olderMembers();
        durability.restart(
                round.present().stream()
                        .filter(member -> !older.contains(member))
                        .toList(),
                older,
                round.previousMembers());
        sharing.addAll(state.members);
        if (!older.isEmpty()
                || !verdict.synced().contains(state.self)
                || verdict.provenance().fork() != 0) {
            state.confirmation.revoke();
        }
        state.synced.addAll(verdict.synced());
        if (state.synced.containsAll(round.present())) {
            divergence.won(verdict, effects);
            becomeSynced("all have version " + state.tree.version(), divergence.acknowledged(), effects);
            return;
        }
        changes.updateBegan();
        var why = verdict.leader() + " has version " + verdict.summary().version() + ", this node "
                + state.tree.version();
        var prefetched = round.snapshots(verdict).containsKey(state.self) ? transfer.snapshot() : null;
        state.move(new Phase.Updating(new UpdateRound(verdict, prefetched)), why, effects);
        extendTimeout(effects);
        if (verdict.leader().equals(state.self)) {
            Updates.after(round, verdict, state.tree, effects.now().seconds(), state.epoch)
                    .forEach(frame -> effects.add(new ReplicaEffect.Send(frame)));
        }
    }

    private void extendTimeout(Effects effects) {
        extendedNanos = effects.now().nanos();
        state.armSync(effects);
    }

    /** Returns the update to which a frame belongs, or null if it is for other members or of another round. */
    private @Nullable UpdateRound updateOf(Member sender, Epoch epoch) {
        return state.phase instanceof Phase.Updating(var round)
                        && epoch.equals(state.epoch)
                        && sender.equals(round.leader())
                ? round
                : null;
    }

    void inodes(Member sender, Frame.Inodes frame) {
        var round = updateOf(sender, frame.epoch());
        if (round != null) {
            round.expect(frame.inodes());
        }
    }

    void update(Member sender, Epoch epoch, List<Entry> entries, Effects effects) {
        var round = updateOf(sender, epoch);
        if (round == null) {
            transfer.received(sender, epoch, entries);
            return;
        }
        if (!state.synced.contains(state.self) && !round.addAll(entries)) {
            effects.add(new ReplicaEffect.Report("update of " + sender + " ignored: not in its index"));
        }
        if (effects.now().nanos() - extendedNanos > EXTEND_NANOS) {
            extendTimeout(effects);
        }
    }

    void updateComplete(Member sender, Frame.UpdateComplete complete, Effects effects) {
        var round = updateOf(sender, complete.epoch());
        if (round != null && state.synced.contains(state.self)) {
            state.synced.addAll(state.members);
            divergence.won(round.verdict(), effects);
            becomeSynced(
                    "the other members adopted version " + state.tree.version(), divergence.acknowledged(), effects);
        } else if (round != null) {
            adopt(round, effects);
        } else if (state.isSynced() && complete.epoch().equals(state.epoch)) {
            state.synced.addAll(state.members);
            changes.applyWaiting(effects);
        }
    }

    private void adopt(UpdateRound round, Effects effects) {
        UpdateRound.Result result;
        try {
            result = round.finish(state.tree);
        } catch (DamagedTreeException e) {
            transfer.snapshot().discard(); // it may come from a copy that has lost since
            state.leave("the copy of " + round.leader() + " cannot be adopted: " + e.getMessage(), effects);
            return;
        }
        boolean diverged = divergence.lost(result.tree(), round.verdict(), effects);
        survivorship.adopted(round.verdict());
        returnedLocks.adopting(result.put(), divergence.lineage().forgotten(), effects);
        effects.add(new ReplicaEffect.Replaced(state.tree, result.tree(), result.put(), result.removed(), diverged));
        state.tree = result.tree();
        locks.rebuild(state.tree, effects.now().nanos());
        separated();
        merger.restart();
        state.synced.addAll(state.members);
        becomeSynced("adopted version " + state.tree.version() + " of " + round.leader(), state.tree, effects);
    }

    /** @param base where a branch starts, if the changes that follow need one */
    private void becomeSynced(String why, Tree base, Effects effects) {
        assert state.synced.contains(state.self) : "a node is synchronized only with the copy of the group";
        var before = state.phase;
        state.phase = new Phase.Synced();
        divergence.follow(base, effects); // before the host acknowledges anything
        effects.add(new ReplicaEffect.Moved(before.mode(), Mode.SYNCED, why));
        state.disarm(ReplicaTimer.SYNC);
        if (state.members.size() > 1) {
            transfer.reset();
            locks.synced(effects.now().nanos());
        }
        renames.synced();
        verification.schedule(effects);
        changes.applyWaiting(effects);
        confirm(effects);
    }

    void timedOut(Effects effects) {
        switch (state.phase) {
            case Phase.StartSync(var round) -> {
                effects.add(new ReplicaEffect.Report(
                        "timeout waiting for the state of " + round.missing() + "; restarting the synchronisation"));
                effects.add(
                        new ReplicaEffect.Send(new Frame.SyncStart(effects.now().seconds(), state.nextEpoch(effects))));
                state.armSync(effects);
            }
            case Phase.Updating(var round) ->
                state.leave("timeout waiting for updates from " + round.leader(), effects);
            case Phase.Fetching _ -> transfer.timedOut(effects);
            case Phase.Synced _ -> {
                state.confirmation.timedOut();
                divergence.follow(divergence.acknowledged(), effects);
            }
            case Phase.Behind _
            when state.votes.quorate() -> state.rejoin("quorum has returned, and changes were missed", effects);
            case Phase.Start _, Phase.Behind _, Phase.Left _ -> {} // armed in an earlier phase
        }
    }
}
