package org.quorate.clusterfs.replica;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.merge.Lineage;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Frame;
import org.quorate.clusterfs.wire.FrameCodec;

/**
 * One node's replica of the cluster file system. It routes events to its parts:
 *
 * <ul>
 *   <li>{@link Changes} applies the changes in the group's order;
 *   <li>{@link Synchronization} brings the members to the copy that wins the {@link Election}, with a {@link SnapshotTransfer} if needed;
 *   <li>{@link Durability} determines which changes may be acknowledged;
 *   <li>{@link Divergence} tracks the changes that no majority confirms, and {@link Merger} replays them if another copy wins;
 *   <li>{@link Survivorship} knows whether an absent node may have a newer copy;
 *   <li>{@link Verification} compares checksums.
 * </ul>
 */
public final class Replica {
    private final ReplicaState state;
    private final LockTimers locks;
    private final Divergence divergence;
    private final Merger merger;
    private final Durability durability;
    private final Changes changes;
    private final Survivorship survivorship;
    private final ReturnedLocks returnedLocks;
    private final SnapshotTransfer transfer;
    private final Verification verification;
    private final Synchronization synchronization;

    /**
     * What a replica needs to rank and merge its copy.
     *
     * @param standalone whether the node belongs to no cluster; nothing is tracked for a merge then
     * @param beforeUnacknowledged returns the copy before the oldest change of this node that is applied and not acknowledged, or null
     *     if there is no such change
     * @param pendingRenames returns the temporary files whose rename this node has sent and not yet applied
     */
    public record Setup(
            Lineage lineage,
            boolean standalone,
            Supplier<@Nullable Tree> beforeUnacknowledged,
            Supplier<Collection<String>> pendingRenames,
            Identity identity) {}

    /** Creates a replica with the copy that this node has stored, outside the group. */
    public Replica(Tree tree, Setup setup, Moment now) {
        this(tree, setup, SnapshotPolicy.DEFAULT, now);
    }

    /** Creates a replica with another snapshot policy than the default. */
    public Replica(Tree tree, Setup setup, SnapshotPolicy policy, Moment now) {
        state = new ReplicaState(tree);
        locks = new LockTimers(tree, now.nanos());
        divergence = new Divergence(state, setup);
        merger = new Merger(divergence);
        durability = new Durability(state, divergence);
        survivorship = new Survivorship(state, divergence, durability, setup.identity());
        returnedLocks = new ReturnedLocks(state);
        changes = new Changes(state, locks, divergence, merger, durability, survivorship);
        transfer = new SnapshotTransfer(state, policy);
        verification = new Verification(state);
        synchronization = new Synchronization(
                state,
                changes,
                divergence,
                durability,
                transfer,
                verification,
                locks,
                merger,
                survivorship,
                returnedLocks,
                new PendingRenames(state, divergence, setup.pendingRenames()));
    }

    /** Returns the current copy. */
    public Tree tree() {
        return state.tree;
    }

    /** Returns the version up to which the host may acknowledge changes; 0 if it may acknowledge none. It can decrease. */
    public long durableVersion() {
        return durability.durableVersion();
    }

    /** Describes what the acknowledgement of a change waits for, for an operator. */
    public String acknowledgementRule() {
        var older = durability.olderMembers();
        if (!older.isEmpty()) {
            return older.stream()
                    .map(member -> Integer.toUnsignedString(member.nodeId()))
                    .collect(Collectors.joining(
                            ", ",
                            "stored on this node and received by all members (pmxcfs or an older release on node ",
                            ")"));
        }
        return durability.hasMajority() ? "stored by a majority" : "stored by all members";
    }

    /** Returns whether the checksum matched that of the lowest member in the last hourly verification; empty before the first. */
    public Optional<Boolean> checksumMatched() {
        return verification.matched();
    }

    /** Returns the current mode. */
    public Mode mode() {
        return state.phase.mode();
    }

    /** Describes the mode and what the replica waits for, for an operator. */
    public String text() {
        if (lacksTrees()) {
            return Phase.Synced.textWithout(state.lacking());
        }
        return isMerging() ? "merging the changes that this node made while it was separated" : state.phase.text();
    }

    /** Returns whether changes of a replaced copy are being replayed. */
    public boolean isMerging() {
        return merger.isPending() && state.isWritable();
    }

    /** Returns whether this node still has to replay a change of a path, which it can do only while it is writable. */
    public boolean isReplayPending(String path) {
        return divergence.lineage().merges().stream()
                .flatMap(merge -> merge.edits().stream())
                .anyMatch(edit -> edit.path().equals(path));
    }

    /**
     * Returns whether the quorum depends on nodes whose copies are not in the group. The host then neither sends nor acknowledges changes,
     * until the next {@link ReplicaEffect.Moved}. This does not apply before the first majority, because the other nodes may run corosync
     * alone.
     */
    public boolean lacksTrees() {
        return !state.lacking().isEmpty();
    }

    /** Returns what is known about the configured nodes that are not members; empty while the replica is not synchronized. */
    public Optional<List<Absence>> absences() {
        return state.isSynced() ? Optional.of(survivorship.absences()) : Optional.empty();
    }

    /** Returns this process as a member of the group. */
    public Member self() {
        return state.self;
    }

    /** Returns the members, and the learners. A learner has lost an election, so it has no newer copy than the members. */
    public List<Member> processes() {
        return state.learners.processes();
    }

    /** Returns the members of the group in ascending order, without learners; empty while this node is a learner. */
    public List<Member> members() {
        return List.copyOf(state.members);
    }

    /** Returns the locks, each with its age. */
    public List<LockAge> locks(Moment now) {
        return locks.ages(state.tree, now.nanos());
    }

    /** Returns whether a message is a change that is applied at once and causes no other work. */
    public boolean makesNow(ReplicaEvent.Delivered event) {
        return state.isSynced()
                && state.votes.quorate()
                && !merger.isPending()
                && state.synced.contains(event.sender())
                && FrameCodec.isNormal(event.message());
    }

    /** Handles one event, and returns what the host must do, in order. */
    public List<ReplicaEffect> on(ReplicaEvent event, Moment now) {
        var effects = new Effects(now);
        var lineage = divergence.lineage();
        boolean onlyChange = event instanceof ReplicaEvent.Delivered delivered && makesNow(delivered);
        switch (event) {
            case ReplicaEvent.Joining(var self) -> joining(self, effects);
            case ReplicaEvent.MembershipChanged changed -> groupChanged(changed, effects);
            case ReplicaEvent.Delivered(var sender, var message) -> delivered(sender, message, effects);
            case ReplicaEvent.Expelled(var why) -> expelled(why, effects);
            case ReplicaEvent.Counted(var count) -> synchronization.counted(count, effects);
            case ReplicaEvent.TimerExpired(var timer, long token) -> expired(timer, token, effects);
            case ReplicaEvent.Resubmitted(long batch) -> merger.completed(batch);
            case ReplicaEvent.Flushed(var checkpoint) -> durability.flushed(checkpoint, effects);
        }
        if (isMerging()) {
            merger.proceed(state.tree, state.self, effects);
        }
        returnedLocks.release(effects);
        if (!onlyChange || divergence.lineage() != lineage) {
            survivorship.update(effects);
            durability.update(effects);
        }
        return effects.inOrder();
    }

    private void joining(Member self, Effects effects) {
        state.self = self;
        state.learners.clear();
        synchronization.withdraw();
        divergence.joining(effects);
        merger.restart();
        state.move(new Phase.Start(), "joins as " + self, effects);
    }

    private void expelled(String why, Effects effects) {
        if (!(state.phase instanceof Phase.Left)) {
            state.leave(why, effects);
        }
    }

    private void groupChanged(ReplicaEvent.MembershipChanged changed, Effects effects) {
        boolean notYetJoined =
                state.phase instanceof Phase.Start && !changed.members().contains(state.self);
        if (!(state.phase instanceof Phase.Left) && !notYetJoined) {
            synchronization.membershipChanged(state.learners.groupChanged(changed), effects);
        }
    }

    private void expired(ReplicaTimer timer, long token, Effects effects) {
        if (state.expire(timer, token)) {
            switch (timer) {
                case SYNC -> synchronization.timedOut(effects);
                case VERIFY -> verification.due(effects);
                case REPLIES -> durability.repliesOverdue(effects);
                case STORE -> durability.pollStore(effects);
            }
        }
    }

    private void delivered(Member sender, ByteBuffer message, Effects effects) {
        if (state.phase instanceof Phase.Left || state.phase instanceof Phase.Start) {
            return; // not a member
        }
        if (!state.members.contains(sender) && !state.learners.processes().contains(sender)) {
            state.leave("received a message from " + sender + ", which is not a member", effects);
            return;
        }
        if (state.isSynced() && FrameCodec.isBundle(message)) {
            return; // for a learner, and expensive to decode
        }
        Frame frame;
        try {
            frame = FrameCodec.decode(message);
        } catch (MalformedException e) {
            if (FrameCodec.isNormal(message)) {
                state.leave("a change of " + sender + " cannot be read: " + e.getMessage(), effects);
            } else {
                effects.add(new ReplicaEffect.Report("message of " + sender + " ignored: " + e.getMessage()));
            }
            return;
        }
        if (state.learners.contains(sender)) {
            fromLearner(sender, frame, effects);
        } else {
            fromMember(sender, frame, effects);
        }
    }

    private void fromMember(Member sender, Frame frame, Effects effects) {
        var sync = synchronization;
        switch (frame) {
            case Frame.Normal normal -> changes.delivered(sender, normal, effects);
            case Frame.Stored stored -> {
                durability.reported(sender, stored, effects);
                survivorship.reported(sender, stored);
            }
            case Frame.Merged merged -> divergence.merged(sender, merged, effects);
            case Frame.Foreign(int protocol) -> otherProtocol(sender, protocol, effects);
            case Frame.Confirm confirm -> sync.confirmed(sender, confirm, effects);
            case Frame.SyncStart start -> sync.roundStarted(sender, start, effects);
            case Frame.Origin origin -> sync.received(origin, round -> round.add(sender, origin.ancestry()), effects);
            case Frame.Summary summary -> sync.received(summary, round -> round.add(sender, summary.tree()), effects);
            case Frame.StateHead head -> sync.received(head, round -> round.addHead(sender, head.bytes()), effects);
            case Frame.State index -> sync.received(index, round -> round.add(sender, index.index()), effects);
            case Frame.Offer offer -> sync.received(offer, round -> round.addOffer(sender, offer.bytes()), effects);
            case Frame.Prefetched held ->
                sync.received(held, round -> round.addSnapshot(sender, held.version()), effects);
            case Frame.Inodes inodes -> sync.inodes(sender, inodes);
            case Frame.Update update -> sync.update(sender, update.epoch(), List.of(update.entry()), effects);
            case Frame.Bundle bundle -> sync.update(sender, bundle.epoch(), bundle.entries(), effects);
            case Frame.UpdateComplete complete -> sync.updateComplete(sender, complete, effects);
            case Frame.VerifyRequest request -> verification.requested(sender, request, effects);
            case Frame.Verify verify -> verification.compare(sender, verify, effects);
            case Frame.Defer defer -> becomesLearner(sender, defer, effects);
            case Frame.Fetched end -> transfer.batchEnded(sender, end, effects);
            case Frame.Fetch _, Frame.Rejoin _ -> {} // the process group has changed since the sender was a learner
        }
    }

    private void fromLearner(Member sender, Frame frame, Effects effects) {
        switch (frame) {
            case Frame.Normal normal -> changes.drop(sender, normal, Errno.EBUSY, effects);
            case Frame.Fetch request -> transfer.serve(request, effects);
            case Frame.Rejoin _ -> {
                state.learners.remove(sender);
                learnersChanged(List.of(sender), effects);
            }
            default -> {} // not a request
        }
    }

    private void becomesLearner(Member sender, Frame.Defer defer, Effects effects) {
        if (!state.learners.add(sender, defer.epoch())) {
            return;
        }
        if (sender.equals(state.self)) {
            changes.dropAll(effects);
            synchronization.withdraw();
            divergence.remaining(List.of(), effects);
            transfer.begin(effects);
        } else {
            learnersChanged(List.of(), effects);
        }
    }

    private void learnersChanged(List<Member> joined, Effects effects) {
        if (!state.learners.contains(state.self)) {
            synchronization.membershipChanged(
                    new ReplicaEvent.MembershipChanged(state.learners.members(), joined), effects);
        }
    }

    private void otherProtocol(Member sender, int protocol, Effects effects) {
        var version = "protocol version " + Integer.toUnsignedString(protocol);
        if (Integer.compareUnsigned(protocol, Frame.PROTOCOL) < 0) {
            effects.add(new ReplicaEffect.Report("message of " + sender + " ignored: " + version + " is too old"));
            return;
        }
        var why = sender + " uses protocol " + version + ", this node " + Frame.PROTOCOL + "; update this node";
        state.move(new Phase.Left(why), why, effects);
        effects.add(new ReplicaEffect.Leave(why, ReplicaEffect.Leave.Return.NEVER));
    }
}
