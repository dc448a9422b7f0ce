package org.quorate.clusterfs.replica;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.merge.Lineage;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.DamagedTreeException;
import org.quorate.clusterfs.tree.Dialect;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Epoch;
import org.quorate.clusterfs.wire.Frame;
import org.quorate.clusterfs.wire.FrameCodec;
import org.quorate.clusterfs.wire.Operation;
import org.quorate.clusterfs.wire.OperationCodec;

/**
 * One node's replica of the tree.
 *
 * <p>After each change of the membership the lowest node begins a round: all members tell what tree they have, all
 * find the same leader, and the leader sends what the others lack. Changes that are delivered meanwhile wait; each
 * member makes them in the same order. Two gaps of the original are closed in ways that it understands. A member that
 * has the leader's tree waits with all changes until the others have it, too, where the original goes on: there a change
 * of a member that is not synced can come at another place in the order, and a change can be acknowledged that none
 * but its sender has. And a member that sends no state is left behind, see {@link StateRound}.
 *
 * <p>Members that are no originals confirm their ring to each other when they are synced. Once all have, the version of
 * the tree goes up to those of that ring, so that the highest version is the one of the last majority; and a member that
 * goes needs no round, since all others are known to have the same tree. Changes that no majority confirms are tracked by
 * {@link Divergence}, and replayed by {@link Merger} if another tree wins. See {@code docs/design/majority.md}.
 *
 * <p>A member that lacks most of a large tree first fetches a {@link Snapshot} as one of the {@link Learners}, while the
 * others continue. See {@code docs/design/snapshot-transfer.md}.
 */
public final class Replica {
    /** Most bytes of changes that wait for a synchronisation. Beyond it, taking over a whole tree costs less. */
    static final long MAX_WAITING_BYTES = 64L << 20;

    private static final long SYNC_NANOS = StateRound.PATIENCE_SECONDS * 1_000_000_000L;

    private static final long COMPANY_NANOS = 5_000_000_000L;

    private final WaitingChanges waiting = new WaitingChanges(true);
    private final WaitingChanges afterUpdate = new WaitingChanges(false);
    private final Verification verification = new Verification();
    private final Confirmation confirmation = new Confirmation();
    private final LockTimers locks;
    private final Divergence divergence;
    private final Merger merger;
    private final TreeSet<Member> members = new TreeSet<>();
    private final Set<Member> synced = new HashSet<>();
    private final Learners learners = new Learners();
    private final SnapshotPolicy policy;
    private Snapshot snapshot;
    private Tree tree;
    private Phase phase = new Phase.Left("not started");
    private Member self = new Member(0, 0);
    private RingVotes votes = RingVotes.NONE;
    private int epochs;
    private Epoch epoch = new Epoch(0, 0, 0, 0);
    private long timers;
    private long syncTimer;
    private long syncArmedNanos;
    private long verifyTimer;

    /**
     * What a replica needs for merging.
     *
     * @param standalone whether the node belongs to no cluster; nothing is tracked for a merge then
     * @param beforeUnacknowledged returns the tree before the oldest change of this node that other members are not
     *     known to have, or null if there is no such change
     * @param foreign returns whether a tree comes from another cluster
     */
    public record Origin(
            Lineage lineage,
            boolean standalone,
            Supplier<@Nullable Tree> beforeUnacknowledged,
            Predicate<Tree> foreign) {}

    /** A replica with the tree that this node has stored, outside the group. */
    public Replica(Tree tree, Origin origin, Moment now) {
        this(tree, origin, SnapshotPolicy.DEFAULT, now);
    }

    /** Creates a replica with another policy than the default. */
    public Replica(Tree tree, Origin origin, SnapshotPolicy policy, Moment now) {
        this.policy = policy;
        this.snapshot = new Snapshot(policy);
        this.divergence = new Divergence(origin);
        this.merger = new Merger(divergence);
        this.tree = tree;
        this.locks = new LockTimers(tree, now.nanos());
    }

    /** The tree as it is. */
    public Tree tree() {
        return tree;
    }

    /** Returns whether the checksum matched that of the lowest member in the last hourly verification; empty before the first. */
    public Optional<Boolean> checksumMatched() {
        return verification.matched();
    }

    /** Where the replica is. */
    public Mode mode() {
        return phase.mode();
    }

    /** Where the replica is and what it waits for, in words. */
    public String text() {
        if (lacksTrees()) {
            return Phase.Synced.textWithout(lacking());
        }
        return isMerging() ? "merging the changes that this node made while it was separated" : phase.text();
    }

    /** Returns whether changes of a replaced copy are being replayed. */
    public boolean isMerging() {
        return isWritable() && merger.isPending();
    }

    private boolean isWritable() {
        return phase instanceof Phase.Synced && votes.quorate() && !lacksTrees();
    }

    /**
     * Whether it is synced, and quorate only by votes of nodes that are not in the group. The host then neither sends nor acknowledges
     * changes, as the next majority might not know them; {@link ReplicaEffect.Moved} tells it when to ask again. A tree that no majority
     * has ever had lacks none: the others may run corosync alone.
     */
    public boolean lacksTrees() {
        return !lacking().isEmpty();
    }

    private List<Integer> lacking() {
        return phase instanceof Phase.Synced && Tree.ring(tree.version()) > 0 ? votes.neededBeside(members) : List.of();
    }

    /** This process in the group. */
    public Member self() {
        return self;
    }

    /** Returns the members, and the learners. A learner has lost an election, so it has no newer tree than the members. */
    public List<Member> processes() {
        return learners.processes();
    }

    /** The members of the group, ascending, without learners; empty while this node is a learner. */
    public List<Member> members() {
        return List.copyOf(members);
    }

    /** The locks of the tree, each with its age. */
    public List<LockAge> locks(Moment now) {
        return locks.ages(tree, now.nanos());
    }

    /** Whether a message is a change that is made as soon as it comes, with nothing else to be done. */
    public boolean makesNow(ReplicaEvent.Delivered event) {
        return phase instanceof Phase.Synced
                && votes.quorate()
                && !merger.isPending()
                && synced.contains(event.sender())
                && FrameCodec.isNormal(event.message());
    }

    /** Applies one event and answers what the host must do now, in this order. */
    public List<ReplicaEffect> on(ReplicaEvent event, Moment now) {
        var effects = new Effects(now);
        switch (event) {
            case ReplicaEvent.Joining(var me) -> joining(me, effects);
            case ReplicaEvent.MembershipChanged changed -> groupChanged(changed, effects);
            case ReplicaEvent.Delivered(var sender, var message) -> delivered(sender, message, effects);
            case ReplicaEvent.Expelled(var why) -> expelled(why, effects);
            case ReplicaEvent.Counted(var count) -> counted(count, effects);
            case ReplicaEvent.TimerExpired(var timer, long token) -> expired(timer, token, effects);
            case ReplicaEvent.Resubmitted(long batch, boolean acknowledged) -> merger.completed(batch, acknowledged);
        }
        if (merger.isPending() && isWritable()) {
            merger.proceed(tree, self, effects);
        }
        return effects.inOrder();
    }

    private void joining(Member me, Effects effects) {
        self = me;
        learners.clear();
        forgetMembers();
        divergence.joining(me.nodeId(), tree, effects);
        merger.restart();
        move(new Phase.Start(), "joins as " + me, effects);
    }

    private void forgetMembers() {
        members.clear();
        synced.clear();
        waiting.take();
        afterUpdate.take();
        confirmation.forget();
    }

    private void expelled(String why, Effects effects) {
        if (!(phase instanceof Phase.Left)) {
            leave(why, effects);
        }
    }

    private void groupChanged(ReplicaEvent.MembershipChanged changed, Effects effects) {
        if (phase instanceof Phase.Left
                || phase instanceof Phase.Start && !changed.members().contains(self)) {
            return; // of a membership that is over, or not begun
        }
        membershipChanged(learners.groupChanged(changed), effects);
    }

    private void membershipChanged(ReplicaEvent.MembershipChanged changed, Effects effects) {
        boolean member = changed.members().contains(self);
        boolean known = confirmation.haveSpoken(members) && members.containsAll(changed.members());
        confirmation.forget();
        var staying = new ArrayList<>(changed.members());
        staying.removeAll(changed.joined());
        divergence.remaining(staying, self.nodeId(), tree, effects);
        var why = changed.members().stream().map(Member::toString).collect(Collectors.joining(", ", "members ", ""));
        if (known && member && changed.joined().isEmpty()) {
            goOn(changed.members(), why, effects);
            return;
        }
        epoch = nextEpoch(effects);
        verification.forget();
        for (var change : afterUpdate.take()) {
            // An original that was synced has made it, and no other member has.
            drop(change.sender(), change.frame(), Errno.EBUSY, effects);
        }
        members.clear();
        members.addAll(changed.members());
        synced.clear();
        if (!member) {
            leave("the group continued without this node", effects);
            return;
        }
        if (members.size() == 1) {
            synced.add(self);
            becomeSynced(why, effects);
            return;
        }
        if (!changed.joined().isEmpty()) {
            sendAgain(effects);
        }
        move(new Phase.StartSync(new StateRound(List.copyOf(members))), why, effects);
        if (isLowest()) {
            effects.add(new ReplicaEffect.Send(new Frame.SyncStart(effects.now().seconds(), epoch)));
        }
        armSync(effects);
    }

    /**
     * Somebody has gone, and all who stay were synced: a group delivers the same to all of them before it tells them.
     * One that is behind since then stays so, and comes back by itself.
     */
    private void goOn(List<Member> left, String why, Effects effects) {
        members.retainAll(left);
        synced.retainAll(left);
        followDivergence(divergence.acknowledged(tree), effects);
        move(phase, why, effects);
        if (isLowest() && members.size() > 1) {
            armVerify(effects);
        }
        confirm(effects);
    }

    /** With quorum mostly come members, and with them a round; if none come, only leaving begins one. */
    private void counted(RingVotes count, Effects effects) {
        boolean before = votes.quorate();
        var lacked = lacking();
        votes = count;
        followDivergence(divergence.acknowledged(tree), effects);
        if (!lacking().equals(lacked)) {
            move(phase, "the votes have changed", effects);
        }
        if (count.quorate() && !before && phase instanceof Phase.Behind) {
            armSync(COMPANY_NANOS, effects);
        }
        confirm(effects);
    }

    private void followDivergence(Tree base, Effects effects) {
        if (phase instanceof Phase.Synced) {
            divergence.follow(tree, base, votes, members, self.nodeId(), isWritable(), effects);
        }
    }

    private void confirm(Effects effects) {
        if (phase instanceof Phase.Synced) {
            long ring = divergence.ringToConfirm(tree, votes, members, confirmation.isClaimedBeside(self));
            if (confirmation.isNews(ring)) {
                effects.add(
                        new ReplicaEffect.Send(new Frame.Confirm(effects.now().seconds(), ring, members.size())));
            }
        }
    }

    private void confirmed(Member sender, Frame.Confirm confirm, Effects effects) {
        if (confirm.members() != members.size()) {
            return; // of an earlier membership
        }
        switch (phase) {
            case Phase.Synced _, Phase.Behind _ -> {
                long ring = confirmation.add(sender, confirm.ring(), members);
                if (phase instanceof Phase.Synced && ring > 0) {
                    raise(tree.inRing(ring), effects);
                    divergence.confirmed(effects);
                }
                confirm(effects);
            }
            case Phase.StartSync _, Phase.Updating _, Phase.Fetching _, Phase.Start _, Phase.Left _ -> {} // outdated
        }
    }

    private void raise(Tree raised, Effects effects) {
        if (raised != tree) {
            effects.add(new ReplicaEffect.Raised(tree, raised));
            tree = raised;
        }
    }

    /** Who is new has not seen the changes that wait; so each sender sends its own once more, and all forget them. */
    private void sendAgain(Effects effects) {
        for (var change : waiting.take()) {
            if (change.sender().equals(self)) {
                effects.add(new ReplicaEffect.Send(change.frame()));
            }
        }
    }

    private void delivered(Member sender, ByteBuffer message, Effects effects) {
        if (phase instanceof Phase.Left || phase instanceof Phase.Start) {
            return; // not a member
        }
        if (!members.contains(sender) && !learners.processes().contains(sender)) {
            leave("received a message from " + sender + ", which is not a member", effects);
            return;
        }
        if (phase instanceof Phase.Synced && FrameCodec.isBundle(message)) {
            return; // for a learner, and expensive to decode
        }
        Frame frame;
        try {
            frame = FrameCodec.decode(message);
        } catch (MalformedException e) {
            if (FrameCodec.isNormal(message)) {
                leave("a change of " + sender + " cannot be read: " + e.getMessage(), effects);
            } else {
                effects.add(new ReplicaEffect.Report("message of " + sender + " ignored: " + e.getMessage()));
            }
            return;
        }
        if (learners.contains(sender)) {
            fromLearner(sender, frame, effects);
            return;
        }
        switch (frame) {
            case Frame.Normal normal -> change(sender, normal, effects);
            case Frame.Foreign(int protocol) -> foreign(sender, protocol, effects);
            case Frame.Confirm confirm -> confirmed(sender, confirm, effects);
            case Frame.SyncStart start -> syncStart(sender, start, effects);
            case Frame.Origin origin -> told(origin, round -> round.add(sender, origin.ancestry()), effects);
            case Frame.Summary summary -> told(summary, round -> round.add(sender, summary.tree()), effects);
            case Frame.StateHead head -> told(head, round -> round.addHead(sender, head.bytes()), effects);
            case Frame.State state -> told(state, round -> round.add(sender, state.index()), effects);
            case Frame.Inodes inodes -> inodes(sender, inodes);
            case Frame.Update update -> update(sender, update.epoch(), List.of(update.entry()), effects);
            case Frame.Bundle bundle -> update(sender, bundle.epoch(), bundle.entries(), effects);
            case Frame.UpdateComplete complete -> updateComplete(sender, complete, effects);
            case Frame.VerifyRequest request -> verifyRequest(sender, request, effects);
            case Frame.Verify verify -> verify(sender, verify, effects);
            case Frame.Offer offer -> told(offer, round -> round.addOffer(sender, offer.bytes()), effects);
            case Frame.Prefetched held -> told(held, round -> round.addSnapshot(sender, held.version()), effects);
            case Frame.Defer defer -> deferred(sender, defer, effects);
            case Frame.Fetched end -> fetched(sender, end, effects);
            case Frame.Fetch _, Frame.Rejoin _ -> {} // the process group has changed since the sender was a learner
        }
    }

    private void fromLearner(Member sender, Frame frame, Effects effects) {
        switch (frame) {
            case Frame.Normal normal -> drop(sender, normal, Errno.EBUSY, effects);
            case Frame.Fetch request
            when request.donor() == self.nodeId() ->
                Updates.reply(request, tree, policy.batchBytes(), effects.now().seconds())
                        .forEach(part -> effects.add(new ReplicaEffect.Send(part)));
            case Frame.Rejoin _ -> {
                learners.remove(sender);
                learnersChanged(List.of(sender), effects);
            }
            default -> {} // not a request, or one for another donor
        }
    }

    private void deferred(Member sender, Frame.Defer defer, Effects effects) {
        if (!learners.add(sender, defer.epoch())) {
            return;
        }
        if (!sender.equals(self)) {
            learnersChanged(List.of(), effects);
            return;
        }
        for (var queue : List.of(afterUpdate, waiting)) {
            queue.take().forEach(change -> drop(change.sender(), change.frame(), Errno.EBUSY, effects));
        }
        forgetMembers();
        divergence.remaining(List.of(), self.nodeId(), tree, effects);
        move(new Phase.Fetching(snapshot), "fetches a snapshot while the other members continue", effects);
        fetchNext(effects);
    }

    private void learnersChanged(List<Member> joined, Effects effects) {
        if (!learners.contains(self)) {
            membershipChanged(new ReplicaEvent.MembershipChanged(learners.members(), joined), effects);
        }
    }

    private void fetched(Member sender, Frame.Fetched end, Effects effects) {
        if (phase instanceof Phase.Fetching && snapshot.awaits(sender, end.epoch())) {
            snapshot.batchEnded(end);
            fetchNext(effects);
        }
    }

    private void fetchNext(Effects effects) {
        var id = nextEpoch(effects);
        var request = snapshot.nextRequest(effects.now().seconds(), id);
        effects.add(new ReplicaEffect.Send(
                request != null ? request : new Frame.Rejoin(effects.now().seconds(), id)));
        armSync(SYNC_NANOS, effects);
    }

    private void foreign(Member sender, int protocol, Effects effects) {
        var version = "protocol version " + Integer.toUnsignedString(protocol);
        if (Integer.compareUnsigned(protocol, Frame.PROTOCOL) < 0) {
            effects.add(new ReplicaEffect.Report("message of " + sender + " ignored: " + version + " is too old"));
            return;
        }
        var why = sender + " uses protocol " + version + ", this node " + Frame.PROTOCOL + "; update this node";
        move(new Phase.Left(why), why, effects);
        effects.add(new ReplicaEffect.Leave(why, true));
    }

    private void change(Member sender, Frame.Normal frame, Effects effects) {
        switch (phase) {
            case Phase.Synced _ when synced.contains(sender) -> make(sender, frame, effects);
            case Phase.Updating _ when synced.contains(sender) -> hold(afterUpdate, sender, frame, effects);
            case Phase.Synced _, Phase.Updating _, Phase.StartSync _ -> hold(waiting, sender, frame, effects);
            case Phase.Behind _ -> drop(sender, frame, Errno.EACCES, effects);
            case Phase.Fetching _, Phase.Start _, Phase.Left _ -> {} // not a member
        }
    }

    private void hold(WaitingChanges queue, Member sender, Frame.Normal frame, Effects effects) {
        queue.add(sender, frame);
        if (waiting.bytes() + afterUpdate.bytes() > MAX_WAITING_BYTES) {
            leave("too many changes are waiting for the synchronisation", effects);
        }
    }

    private void make(Member sender, Frame.Normal frame, Effects effects) {
        if (!votes.quorate()) {
            drop(sender, frame, Errno.EACCES, effects);
            move(new Phase.Behind(), "a change of " + sender + " was received without quorum", effects);
            return;
        }
        Operation operation;
        try {
            operation = OperationCodec.decode(frame);
        } catch (MalformedException e) {
            // It may be clear to the others, who then have another tree.
            leave("a change of " + sender + " cannot be read: " + e.getMessage(), effects);
            return;
        }
        switch (operation) {
            case Operation.Make(var change) -> {
                var dialect = confirmation.haveSpoken(members) ? Dialect.QUORATE : Dialect.PMXCFS;
                var applied = tree.apply(change, sender.nodeId(), frame.timeSeconds(), dialect);
                tree = applied.after();
                locks.follow(applied, effects.now().nanos());
                effects.add(new ReplicaEffect.Made(sender.equals(self), frame.count(), applied));
                if (sender.equals(self)) {
                    merger.made(change, applied, effects);
                }
            }
            case Operation.RequestUnlock(var checksum, var path) -> unlockRequested(checksum, path, effects);
        }
    }

    private void drop(Member sender, Frame.Normal frame, Errno error, Effects effects) {
        if (sender.equals(self)) {
            effects.add(new ReplicaEffect.Dropped(frame.count(), error));
        }
    }

    private void unlockRequested(byte[] checksum, String path, Effects effects) {
        var lock = tree.find(path);
        if (lock != null
                && Paths.isBelowLocks(lock.path())
                && isLowest()
                && locks.isExpired(lock, effects.now().nanos())
                && MessageDigest.isEqual(lock.checksum(), checksum)) {
            effects.add(new ReplicaEffect.Submit(new Operation.Make(new Change.Unlock(checksum, lock.path()))));
        }
    }

    private void syncStart(Member sender, Frame.SyncStart start, Effects effects) {
        learners.roundStarted(start.epoch());
        if (!(phase instanceof Phase.StartSync(var round))) {
            return; // the round is over here
        }
        if (sender.nodeId() != members.first().nodeId()) {
            effects.add(new ReplicaEffect.Report("synchronisation started by " + sender + ", not by the lowest node"));
        }
        round.begin(start.epoch());
        epoch = start.epoch();
        if (!round.silent().isEmpty()) {
            effects.add(new ReplicaEffect.Report(
                    "synchronisation continues without " + round.silent() + ", which sent no state; see its log"));
        }
        announceSnapshots(effects);
        var summary = tree.index().summary();
        effects.add(
                new ReplicaEffect.Send(new Frame.Origin(effects.now().seconds(), epoch, divergence.ancestry(tree))));
        effects.add(new ReplicaEffect.Send(new Frame.Summary(effects.now().seconds(), epoch, summary)));
        offerState(round, effects);
        armSync(effects);
    }

    private void announceSnapshots(Effects effects) {
        int time = effects.now().seconds();
        if (SnapshotPolicy.size(tree) >= policy.minBytes()) {
            effects.add(new ReplicaEffect.Send(new Frame.Offer(time, epoch, SnapshotPolicy.size(tree))));
        }
        if (snapshot.version() > 0) {
            effects.add(new ReplicaEffect.Send(new Frame.Prefetched(time, epoch, snapshot.version())));
        }
    }

    /** Returns whether the other members have enough votes to write without this one. */
    private boolean isDispensable() {
        var others = members.stream().filter(member -> !member.equals(self)).toList();
        return votes.neededBeside(others).isEmpty();
    }

    private void offerState(StateRound round, Effects effects) {
        if (!round.isStateDue(self)) {
            return;
        }
        var source = round.source();
        if (source != null && snapshot.isWanted(source, tree) && isDispensable()) {
            // The round cannot complete without this state, so no update has begun when the frame is delivered.
            round.stateSent();
            snapshot.fetchFrom(source);
            effects.add(new ReplicaEffect.Send(new Frame.Defer(effects.now().seconds(), epoch)));
            return;
        }
        var presented = round.hasPmxcfs() ? divergence.presented(tree, round) : tree;
        if (presented != null) {
            round.stateSent();
            StateRound.frames(presented.index().bytes(), effects.now().seconds(), epoch)
                    .forEach(frame -> effects.add(new ReplicaEffect.Send(frame)));
        }
    }

    private void told(Frame.Sync frame, Consumer<StateRound> note, Effects effects) {
        if (!(phase instanceof Phase.StartSync(var round)) || !frame.epoch().equals(round.epoch())) {
            return; // of another round
        }
        note.accept(round);
        offerState(round, effects);
        if (round.isComplete()) {
            decide(round, effects);
        }
    }

    private void decide(StateRound round, Effects effects) {
        if (!round.present().contains(self)) {
            leave("the other members continued without waiting for this node's state", effects);
            return;
        }
        Verdict verdict;
        try {
            verdict = round.verdict();
        } catch (MalformedException e) {
            leave("no member sent a readable state", effects);
            return;
        }
        for (var member : verdict.unreadable()) {
            effects.add(new ReplicaEffect.Report("state of " + member + " cannot be read"));
        }
        if (round.hasPmxcfs()) {
            divergence.metPmxcfs(effects);
        }
        synced.addAll(verdict.synced());
        if (synced.containsAll(round.present())) {
            becomeSynced("all have version " + tree.version(), effects);
            return;
        }
        for (var change : waiting.take()) {
            (synced.contains(change.sender()) ? afterUpdate : waiting).add(change);
        }
        var why = verdict.leader() + " has version " + verdict.summary().version() + ", this node " + tree.version();
        var leaders = round.ancestry(verdict.leader());
        var own = round.ancestry(self);
        boolean ancestor =
                leaders != null && own != null && leaders.baseDigest().equals(own.digest());
        var prefetched = round.snapshots(verdict).containsKey(self) ? snapshot : null;
        move(new Phase.Updating(new UpdateRound(verdict, ancestor, prefetched)), why, effects);
        armSync(effects);
        if (verdict.leader().equals(self)) {
            Updates.after(round, verdict, tree, effects.now().seconds(), epoch)
                    .forEach(frame -> effects.add(new ReplicaEffect.Send(frame)));
        }
    }

    private void inodes(Member sender, Frame.Inodes frame) {
        if (phase instanceof Phase.Updating(var round)
                && frame.epoch().equals(epoch)
                && sender.equals(round.leader())) {
            round.expect(frame.inodes());
        }
    }

    private void update(Member sender, Epoch of, List<Entry> entries, Effects effects) {
        if (phase instanceof Phase.Fetching && snapshot.awaits(sender, of)) {
            snapshot.add(entries);
            return;
        }
        if (!(phase instanceof Phase.Updating(var round)) || !of.equals(epoch) || !sender.equals(round.leader())) {
            return; // for others, or of another round
        }
        if (!synced.contains(self) && !round.addAll(entries)) {
            effects.add(new ReplicaEffect.Report("update of " + sender + " ignored: not in its index"));
        }
        if (effects.now().nanos() - syncArmedNanos > SYNC_NANOS / 10) { // there are thousands
            armSync(effects);
        }
    }

    private void updateComplete(Member sender, Frame.UpdateComplete complete, Effects effects) {
        if (!complete.epoch().equals(epoch)) {
            return; // of another round
        }
        switch (phase) {
            case Phase.Updating(var round) when sender.equals(round.leader()) -> takeOver(round, effects);
            case Phase.Synced _ -> {
                synced.addAll(members);
                makeWaiting(effects);
            }
            case Phase.Updating _,
                    Phase.StartSync _,
                    Phase.Fetching _,
                    Phase.Behind _,
                    Phase.Start _,
                    Phase.Left _ -> {} // not for this node
        }
    }

    private void takeOver(UpdateRound round, Effects effects) {
        if (synced.contains(self)) {
            synced.addAll(members);
            raise(tree.atLeast(round.minimumVersion()), effects);
            becomeSynced("the other members adopted version " + tree.version(), effects);
            return;
        }
        ReplicaEffect.Replaced replaced;
        try {
            replaced = round.finish(tree);
        } catch (DamagedTreeException e) {
            snapshot.discard(); // it may come from a copy that has lost since
            leave("the copy of " + round.leader() + " cannot be adopted: " + e.getMessage(), effects);
            return;
        }
        divergence.replaced(tree, replaced.after(), self.nodeId(), synced, effects);
        tree = replaced.after();
        locks.rebuild(tree, effects.now().nanos());
        effects.add(replaced);
        divergence.takenOver();
        merger.restart();
        synced.addAll(members);
        becomeSynced("adopted version " + tree.version() + " of " + round.leader(), tree, effects);
    }

    private void becomeSynced(String why, Effects effects) {
        becomeSynced(why, divergence.acknowledged(tree), effects);
    }

    /** @param base where a branch starts, if the changes that follow need one */
    private void becomeSynced(String why, Tree base, Effects effects) {
        var before = phase;
        phase = new Phase.Synced();
        followDivergence(base, effects); // before the host acknowledges anything
        effects.add(new ReplicaEffect.Moved(before.mode(), Mode.SYNCED, why));
        syncTimer = 0;
        if (members.size() > 1) {
            snapshot = new Snapshot(policy);
        }
        if (isLowest() && members.size() > 1) {
            armVerify(effects);
        }
        for (var change : afterUpdate.take()) {
            change(change.sender(), change.frame(), effects);
        }
        makeWaiting(effects);
        confirm(effects);
    }

    private void makeWaiting(Effects effects) {
        for (var change : waiting.take()) {
            if (members.contains(change.sender())) { // nobody makes the changes of one that is gone
                change(change.sender(), change.frame(), effects);
            }
        }
    }

    private void verifyRequest(Member sender, Frame.VerifyRequest request, Effects effects) {
        if (!(phase instanceof Phase.Synced) || !request.epoch().equals(epoch)) {
            return; // this node's tree is not at that place
        }
        verification.asked(request, tree);
        if (sender.equals(self)) {
            var verify = new Frame.Verify(effects.now().seconds(), epoch, request.id(), tree.checksum());
            effects.add(new ReplicaEffect.Send(verify));
        }
    }

    private void verify(Member sender, Frame.Verify verify, Effects effects) {
        if (phase instanceof Phase.Synced && verification.differs(verify)) {
            leave("the local copy differs from that of " + sender + " although both are synced", effects);
        }
    }

    private void expired(ReplicaTimer timer, long token, Effects effects) {
        switch (timer) {
            case SYNC -> {
                if (token == syncTimer) {
                    syncExpired(effects);
                }
            }
            case VERIFY -> {
                if (token == verifyTimer && phase instanceof Phase.Synced && isLowest()) {
                    var request = new Frame.VerifyRequest(effects.now().seconds(), epoch, verification.nextId());
                    effects.add(new ReplicaEffect.Send(request));
                    armVerify(effects);
                }
            }
        }
    }

    private void syncExpired(Effects effects) {
        switch (phase) {
            case Phase.StartSync(var round) -> {
                effects.add(new ReplicaEffect.Report(
                        "timeout waiting for the state of " + round.missing() + "; restarting the synchronisation"));
                effects.add(
                        new ReplicaEffect.Send(new Frame.SyncStart(effects.now().seconds(), nextEpoch(effects))));
                armSync(effects);
            }
            case Phase.Updating(var round) -> leave("timeout waiting for updates from " + round.leader(), effects);
            case Phase.Fetching _ -> {
                effects.add(
                        new ReplicaEffect.Report("timeout while " + snapshot.text() + "; synchronizing without it"));
                snapshot.discard();
                fetchNext(effects);
            }
            case Phase.Behind _ when votes.quorate() -> leave("quorum has returned, and changes were missed", effects);
            case Phase.Start _, Phase.Synced _, Phase.Behind _, Phase.Left _ -> {} // armed in an earlier phase
        }
    }

    private void leave(String why, Effects effects) {
        move(new Phase.Left(why), why, effects);
        effects.add(new ReplicaEffect.Leave(why, false));
    }

    private void move(Phase next, String why, Effects effects) {
        effects.add(new ReplicaEffect.Moved(phase.mode(), next.mode(), why));
        phase = next;
    }

    /** The lowest member waits shortest, so that one of them acts for all. */
    private void armSync(Effects effects) {
        armSync(SYNC_NANOS * (1 + members.headSet(self).size()), effects);
    }

    private void armSync(long delayNanos, Effects effects) {
        syncTimer = ++timers;
        syncArmedNanos = effects.now().nanos();
        effects.add(new ReplicaEffect.Arm(ReplicaTimer.SYNC, syncTimer, delayNanos));
    }

    private void armVerify(Effects effects) {
        verifyTimer = ++timers;
        effects.add(new ReplicaEffect.Arm(ReplicaTimer.VERIFY, verifyTimer, Verification.INTERVAL_NANOS));
    }

    private Epoch nextEpoch(Effects effects) {
        return new Epoch(++epochs, effects.now().seconds(), self.nodeId(), self.pid());
    }

    private boolean isLowest() {
        return !members.isEmpty() && members.first().nodeId() == self.nodeId();
    }
}
