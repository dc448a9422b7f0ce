package org.quorate.simulator.node;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.commit.Acknowledgements;
import org.quorate.clusterfs.commit.Acknowledgements.Pending;
import org.quorate.clusterfs.commit.Batch;
import org.quorate.clusterfs.commit.CommitQueue;
import org.quorate.clusterfs.commit.TemporaryFiles;
import org.quorate.clusterfs.commit.WriteGate;
import org.quorate.clusterfs.merge.Lineage;
import org.quorate.clusterfs.merge.Merge;
import org.quorate.clusterfs.merge.Replay;
import org.quorate.clusterfs.replica.Absence;
import org.quorate.clusterfs.replica.Checkpoint;
import org.quorate.clusterfs.replica.Guarantee;
import org.quorate.clusterfs.replica.Member;
import org.quorate.clusterfs.replica.Mode;
import org.quorate.clusterfs.replica.Moment;
import org.quorate.clusterfs.replica.Replica;
import org.quorate.clusterfs.replica.ReplicaEffect;
import org.quorate.clusterfs.replica.ReplicaEffect.Leave.Return;
import org.quorate.clusterfs.replica.ReplicaEvent;
import org.quorate.clusterfs.replica.ReplicaTimer;
import org.quorate.clusterfs.replica.RingVotes;
import org.quorate.clusterfs.replica.SnapshotPolicy;
import org.quorate.clusterfs.replica.VotingRight;
import org.quorate.clusterfs.tree.DamagedTreeException;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Guests;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeLoader;
import org.quorate.clusterfs.wire.FrameCodec;
import org.quorate.clusterfs.wire.Operation;
import org.quorate.clusterfs.wire.OperationCodec;
import org.quorate.simulator.world.World;
import org.quorate.totem.Sequel;
import org.quorate.totem.cpg.Cpg;
import org.quorate.totem.cpg.CpgListener;
import org.quorate.totem.cpg.CpgProcess;
import org.quorate.totem.cpg.CpgReason;

/**
 * Hosts the cluster file system on a simulated node. It supplies time, network and disk to the cores that a real node runs: {@link
 * Replica}, {@link WriteGate}, {@link Acknowledgements}, {@link CommitQueue} and {@link TemporaryFiles}.
 */
public final class TreeProcess implements CpgListener {
    private static final String GROUP = "pve_dcdb_v1\0";
    private static final long DEADLINE_NANOS = 10 * World.SECOND;
    private static final long SLOW_READ_NANOS = 3 * World.SECOND;
    private static final long REJOIN_NANOS = 5 * World.SECOND;
    private static final long MAX_REJOIN_NANOS = 300 * World.SECOND;
    private static final int MAX_HELD = 10_000;
    private static final long SNAPSHOT_STREAM = 67;

    private final SimulatedNode node;
    private final ConfigurationFollower configuration;
    private final ArrayDeque<Runnable> events = new ArrayDeque<>();
    private final ArrayDeque<Request> held = new ArrayDeque<>();
    private final Map<Long, Request> pending = new HashMap<>();
    private final Acknowledgements<Request> acknowledgements = new Acknowledgements<>();
    private final long[] tokens = new long[ReplicaTimer.values().length];
    private final CommitQueue<Lineage> queue = new CommitQueue<>();
    private final WriteGate gate = new WriteGate();

    private TemporaryFiles temporaryFiles = new TemporaryFiles(Map.of(), Tree.empty());

    /** When the next batch is due, while {@link Slot#WRITE} is armed. */
    private long dueNanos;

    private boolean tracksChanges;
    private boolean established;
    private List<Merge> merges = List.of();
    private @Nullable Batch<Lineage> writing;
    private @Nullable Replica replica;
    private VotingRight votingRight = new VotingRight(0, 0);

    /** Whether the mark on the disk follows the commits. */
    private boolean marking;

    private boolean inGroup;
    private boolean open;
    private RingVotes votes = RingVotes.NONE;
    private boolean broken;
    private boolean stalled;
    private int failures;
    private long count;

    /** Of the message that is being made. */
    private long place;

    TreeProcess(SimulatedNode node) {
        this.node = node;
        this.configuration = new ConfigurationFollower(node);
    }

    /** Answers whether the node may vote at once, as it never had anything. */
    boolean load() {
        configuration.start();
        var tree = Tree.empty();
        try {
            tree = TreeLoader.load(node.disk().rows(), Guests.NONE);
            var lineage = Lineage.resume(node.disk().lineage(), node.disk().reached(), tree);
            replica = new Replica(
                    tree,
                    new Replica.Setup(
                            lineage, false, this::beforeUnacknowledged, this::pendingRenames, new NodeNames(node)),
                    snapshotPolicy(),
                    now());
            node.world().judge().loaded(node, tree);
            configuration.look(tree);
        } catch (DamagedTreeException e) {
            node.world().note(() -> node + " rejects its database: " + e.getMessage());
            node.world().judge().refusedStore(node);
        }
        votingRight = new VotingRight(node.disk().reached(), tree.version());
        temporaryFiles = new TemporaryFiles(node.disk().journal(), tree);
        writeJournal();
        return node.disk().reached() == 0;
    }

    /** Simulated trees are small, so one run in three transfers every tree as a snapshot, a few entries at a time. */
    private SnapshotPolicy snapshotPolicy() {
        return node.world().chance(SNAPSHOT_STREAM).oneIn(3) ? new SnapshotPolicy(1, 200) : SnapshotPolicy.DEFAULT;
    }

    private @Nullable Tree beforeUnacknowledged() {
        return acknowledgements.oldest().map(Request::before).orElse(null);
    }

    private Collection<String> pendingRenames() {
        return pending.values().stream()
                .map(request -> request.change() instanceof org.quorate.clusterfs.tree.Change.Rename rename
                        ? rename.from()
                        : "")
                .filter(Paths::isTemporary)
                .toList();
    }

    private void writeJournal() {
        node.disk().journal(temporaryFiles.journal(replica == null ? 0 : replica.durableVersion()));
    }

    /** Returns whether the node has been in a confirmed majority, so that it confirms one without absent nodes. */
    public boolean isEstablished() {
        return established;
    }

    /** The ring may be up before the tree is read. */
    void start() {
        node.armIn(
                Slot.REJOIN,
                node.disk().isSlow() ? SLOW_READ_NANOS : node.chance().magnitude(World.MILLISECOND, SLOW_READ_NANOS));
    }

    void died() {
        replica = null;
    }

    /** The replica; null while there is none. */
    public @Nullable Replica replica() {
        return replica;
    }

    /** Whether changes of this node may go out. */
    public boolean isOpen() {
        return open;
    }

    /** Whether it is a member of the group, and has the tree. */
    public boolean isSynced() {
        return replica != null && replica.mode() == Mode.SYNCED;
    }

    /** Returns whether it is replaying changes of a replaced copy. */
    public boolean isMerging() {
        return replica != null && replica.isMerging();
    }

    /** Returns whether the replica itself allows that another node has a newer copy. */
    public boolean mayBeBehind() {
        return replica == null
                || replica.absences()
                        .map(all -> all.stream().anyMatch(Absence::mayBeAhead))
                        .orElse(true);
    }

    /** Returns whether it has yet to replay a change of a path. */
    public boolean isReplayPending(String path) {
        return replica != null && replica.isReplayPending(path);
    }

    /** Whether its tree has all that the node ever had, so that the node votes. */
    public boolean mayVote() {
        return votingRight.isComplete();
    }

    /** Whether it has given up on its disk. */
    public boolean isBroken() {
        return broken;
    }

    /** Writes are on their way to the disk. */
    public boolean isWriting() {
        return writing != null;
    }

    private Moment now() {
        return new Moment(node.now(), node.seconds());
    }

    // ---- the group

    private void join() {
        var core = replica;
        if (core == null || broken) {
            return;
        }
        stalled &= writing != null
                || node.disk().isSlow()
                || node.diskLatency().exceeds(World.SECOND); // stands for the host's probe of the store
        if (stalled) {
            node.armIn(Slot.REJOIN, World.SECOND);
            return;
        }
        inGroup = true;
        events.clear();
        node.cpg().join(GROUP, node.pid(), this);
        perform(core.on(new ReplicaEvent.Joining(new Member(node.id(), node.pid())), now()));
    }

    @Override
    public void delivered(CpgProcess sender, ByteBuffer message) {
        long at = node.place();
        later(() -> {
            place = at;
            on(new ReplicaEvent.Delivered(member(sender), message));
        });
    }

    @Override
    public void changed(List<CpgProcess> members, List<Change> left, List<Change> joined) {
        var now = members.stream().map(TreeProcess::member).toList();
        var come = joined.stream().map(change -> member(change.process())).toList();
        var down = left.stream()
                .filter(change -> change.reason() == CpgReason.NODE_DOWN)
                .map(change -> member(change.process()))
                .toList();
        later(() -> on(new ReplicaEvent.MembershipChanged(now, come, down)));
    }

    private static Member member(CpgProcess process) {
        return new Member(process.node(), process.pid());
    }

    private void later(Runnable event) {
        events.add(event);
        applySoon();
    }

    void votesMayHaveChanged() {
        applySoon();
    }

    /** Another thread has it: mostly at once, now and then not. */
    private void applySoon() {
        if (!node.isArmed(Slot.APPLY)) {
            var chance = node.chance();
            node.armIn(Slot.APPLY, chance.oneIn(50) ? chance.between(0, 20_000_000) : chance.between(5_000, 50_000));
        }
    }

    // ---- time

    void expired(int slot) {
        switch (slot) {
            case Slot.APPLY -> apply();
            case Slot.COMMIT -> written();
            case Slot.WRITE -> beginToWrite();
            case Slot.REJOIN -> join();
            case Slot.COMPANY -> memberTimeout();
            case Slot.REPLICA_SYNC -> timer(ReplicaTimer.SYNC);
            case Slot.REPLICA_VERIFY -> timer(ReplicaTimer.VERIFY);
            case Slot.REPLICA_REPLIES -> timer(ReplicaTimer.REPLIES);
            case Slot.REPLICA_STORE -> timer(ReplicaTimer.STORE);
            default -> throw new AssertionError("no such timer: " + slot);
        }
    }

    private void timer(ReplicaTimer which) {
        on(new ReplicaEvent.TimerExpired(which, tokens[which.ordinal()]));
    }

    private void apply() {
        followVotes();
        followCompleteness();
        for (var event = events.poll(); event != null; event = events.poll()) {
            event.run();
        }
    }

    private void on(ReplicaEvent event) {
        var core = replica;
        if (core != null && inGroup) {
            followVotes();
            if (event instanceof ReplicaEvent.MembershipChanged) {
                acknowledgements.membersChanged();
            }
            perform(core.on(event, now()));
            configuration.look(core.tree());
            followCompleteness();
        }
    }

    private void followCompleteness() {
        var core = replica;
        if (core == null) {
            return;
        }
        boolean wasComplete = votingRight.isComplete();
        var step = votingRight.follow(core, node.ringVotes(), false);
        if (!wasComplete && votingRight.isComplete()) {
            node.world().note(() -> node + " has caught up and votes");
            node.world().judge().votes(node);
        }
        follow(step, core);
    }

    private void follow(VotingRight.Step step, Replica core) {
        if (step == VotingRight.Step.ABSTAIN) {
            node.abstain();
        } else if (step != VotingRight.Step.NONE) {
            marking = true;
            node.beginToVote();
        }
        if (step == VotingRight.Step.VOTE_AND_COMMIT) {
            queue.add(core.tree(), List.of(), List.of());
            queue.hurry();
            write();
        }
    }

    private void followVotes() {
        var core = replica;
        if (core == null) {
            return;
        }
        var count = votingRight.countFor(core, node.ringVotes(), false);
        if (!count.equals(votes)) {
            votes = count;
            perform(core.on(new ReplicaEvent.Counted(count), now()));
        }
    }

    // ---- effects

    private void perform(List<ReplicaEffect> effects) {
        for (var effect : effects) {
            perform(effect);
        }
        decide();
    }

    private void perform(ReplicaEffect effect) {
        switch (effect) {
            case ReplicaEffect.Send(var frame) -> send(FrameCodec.encode(frame));
            case ReplicaEffect.Reply(var receivers, var frame) ->
                node.sendUnordered(
                        receivers.stream().map(Member::nodeId).toList(),
                        Cpg.encode(node.id(), GROUP, node.pid(), FrameCodec.encode(frame))
                                .getFirst());
            case ReplicaEffect.Submit(var operation) -> {
                if (open) {
                    send(OperationCodec.encode(operation, node.seconds(), ++count));
                }
            }
            case ReplicaEffect.Made made -> made(made);
            case ReplicaEffect.Dropped(long number, var error) -> {
                var request = pending.remove(number);
                if (request != null) {
                    request.answer(error, node.now());
                }
            }
            case ReplicaEffect.Replaced replaced -> {
                if (temporaryFiles.replaced(replaced, node.id())) {
                    writeJournal();
                }
                failUnacknowledged();
                node.world().judge().replaced(node, replaced);
                node.observer().replaced(replaced.before(), replaced.after());
                queue.add(replaced.after(), replaced.put(), replaced.removed());
                write();
            }
            case ReplicaEffect.Raised raised -> {
                node.world().judge().raised(node, raised);
                queue.add(raised.after(), List.of(), List.of());
                write();
            }
            case ReplicaEffect.Arm(var which, long token, long delayNanos) -> {
                tokens[which.ordinal()] = token;
                node.armIn(
                        switch (which) {
                            case SYNC -> Slot.REPLICA_SYNC;
                            case VERIFY -> Slot.REPLICA_VERIFY;
                            case REPLIES -> Slot.REPLICA_REPLIES;
                            case STORE -> Slot.REPLICA_STORE;
                        },
                        delayNanos);
            }
            case ReplicaEffect.Save(var lineage) -> save(lineage);
            case ReplicaEffect.Flush(var checkpoint, boolean urgent) -> {
                queue.mark(checkpoint);
                if (urgent) {
                    queue.hurry();
                }
                write();
            }
            case ReplicaEffect.Stalled() -> stalled = true;
            case ReplicaEffect.Resubmit(long batch, var steps) -> resubmit(batch, steps);
            case ReplicaEffect.Merged merged -> node.world().note(() -> node + " completes a merge: " + merged);
            case ReplicaEffect.Moved moved -> moved(moved);
            case ReplicaEffect.Leave(var why, var returns) -> left(why, returns);
            case ReplicaEffect.Report(var text) -> node.world().note(() -> node + " logs: " + text);
        }
    }

    private void save(Lineage lineage) {
        queue.barrier(lineage);
        write();
        established = lineage.standing() == Lineage.Standing.ESTABLISHED;
        merges = lineage.merges();
        boolean tracked = tracksChanges;
        tracksChanges = lineage.branch() != null || !lineage.merges().isEmpty();
        if (tracked && !tracksChanges && replica != null) {
            node.world().judge().released(node, replica.tree());
        }
    }

    private void resubmit(long batch, List<Replay.Step> steps) {
        var changes = steps.stream().flatMap(step -> step.changes().stream()).toList();
        var ended = new ArrayList<Request>();
        for (var change : changes) {
            var request = new Request(change, -1, -1, node.now(), node.now() + DEADLINE_NANOS);
            request.whenEnded(_ -> {
                ended.add(request);
                if (ended.size() == changes.size()) {
                    later(() -> on(new ReplicaEvent.Resubmitted(batch)));
                }
            });
            submit(request);
        }
    }

    /** Returns whether the group is a majority that raises the version for its ring. */
    public boolean hasConfirmedMajority() {
        return replica != null && established && votes.ringOfMajority(replica.members()) > 0;
    }

    private void send(ByteBuffer[] parts) {
        if (!node.submit(Cpg.encode(node.id(), GROUP, node.pid(), parts), Sequel.ANY)) {
            later(() -> on(new ReplicaEvent.Expelled("the send queue is full")));
        }
    }

    private void made(ReplicaEffect.Made made) {
        var applied = made.applied();
        node.world().judge().made(node, made);
        if (applied.isChange()) {
            queue.add(applied.after(), applied.put(), applied.removed());
        }
        if (temporaryFiles.made(made)) {
            writeJournal();
        }
        var request = made.own() ? pending.remove(made.count()) : null;
        if (request != null) {
            request.made(made, hasConfirmedMajority());
            if (made.guarantee() == Guarantee.APPLIED) {
                acknowledge(request);
            } else {
                var waiting = acknowledgements.applied(request, applied.after().version(), made.guarantee());
                node.awaitHolders(place, () -> later(() -> received(waiting)));
            }
            if (made.guarantee() == Guarantee.STORED) {
                queue.hurry();
            }
        }
        write();
    }

    private void received(Pending<Request> durable) {
        acknowledgements.received(durable);
        decide();
    }

    private void decide() {
        var core = replica;
        if (!open || core == null) {
            return;
        }
        var decision = acknowledgements.decide(node.count().quorate(), core.durableVersion());
        decision.acknowledged().forEach(this::acknowledge);
        decision.inquorate().forEach(request -> request.answer(Errno.EBUSY, node.now()));
    }

    private void failUnacknowledged() {
        acknowledgements.abandon().forEach(request -> request.answer(Errno.EBUSY, node.now()));
    }

    private void acknowledge(Request request) {
        if (request.answer(null, node.now())) {
            node.world().judge().acknowledged(node, request);
            node.world().client().acknowledged(node, request);
        }
    }

    private void moved(ReplicaEffect.Moved moved) {
        node.world().note(() -> node + " replica " + moved.from() + " -> " + moved.to() + ": " + moved.why());
        node.world().nemesis().moved(node, moved.to());
        if (WriteGate.closes(moved.to(), lacksCopies())) {
            open = false;
        }
        if (moved.to() != Mode.SYNCED) {
            return;
        }
        failures = 0;
        node.world().judge().synced(node);
        if (isComplete()) {
            node.stateTransferred();
        }
        follow(gate.synced(isComplete(), lacksCopies()));
    }

    private boolean lacksCopies() {
        return replica == null || replica.lacksTrees();
    }

    private boolean isComplete() {
        var core = replica;
        return core != null
                && node.members().stream()
                        .allMatch(id -> core.processes().stream().anyMatch(member -> member.nodeId() == id));
    }

    private void memberTimeout() {
        if (isSynced() && !gate.hasPassed()) {
            follow(gate.timedOut(lacksCopies()));
        }
    }

    private void follow(WriteGate.Step step) {
        switch (step) {
            case WAIT_FOR_MEMBERS -> node.armIn(Slot.COMPANY, WriteGate.MEMBER_TIMEOUT_SECONDS * World.SECOND);
            case HOLD -> {}
            case SEND -> open();
        }
    }

    private void open() {
        open = true;
        decide();
        while (open && !held.isEmpty()) {
            var request = held.remove();
            if (!node.count().quorate()) {
                request.answer(Errno.EACCES, node.now());
            } else if (request.isOver(node.now())) {
                request.answer(Errno.EBUSY, node.now());
            } else {
                send(request);
            }
        }
    }

    private void left(String why, Return returns) {
        inGroup = false;
        gate.left();
        open = false;
        node.disarm(Slot.REPLICA_SYNC);
        node.disarm(Slot.REPLICA_VERIFY);
        node.disarm(Slot.REPLICA_STORE);
        node.disarm(Slot.REPLICA_REPLIES);
        failUnacknowledged();
        pending.values().forEach(request -> request.answer(Errno.EBUSY, node.now()));
        pending.clear();
        node.cpg().leave(GROUP, node.pid());
        node.world().note(() -> node + " leaves the file system's process group: " + why);
        if (returns == Return.AT_ONCE) {
            node.armIn(Slot.REJOIN, World.MILLISECOND);
        } else if (returns == Return.LATER) {
            node.armIn(Slot.REJOIN, Math.min(REJOIN_NANOS << Math.min(failures++, 10), MAX_REJOIN_NANOS));
        }
    }

    // ---- changes

    /** Somebody wants a change, checked by its number if that is not negative. */
    public void ask(org.quorate.clusterfs.tree.Change change, int number) {
        long now = node.now();
        submit(new Request(change, number, node.world().client().lastAcknowledged(), now, now + DEADLINE_NANOS));
    }

    /** Submits an unchecked change. {@code done} receives its error, or empty after the acknowledgement. */
    public void ask(org.quorate.clusterfs.tree.Change change, Consumer<Optional<Errno>> done) {
        var request = new Request(change, -1, -1, node.now(), node.now() + DEADLINE_NANOS);
        request.whenEnded(_ -> done.accept(request.failure()));
        submit(request);
    }

    private void submit(Request request) {
        long now = node.now();
        if (!node.count().quorate()) {
            request.answer(Errno.EACCES, now);
        } else if (broken) {
            request.answer(Errno.EIO, now);
        } else if (open && held.isEmpty()) {
            send(request);
        } else if (held.size() < MAX_HELD) {
            held.add(request);
        }
    }

    private void send(Request request) {
        long number = ++count;
        var change = temporaryFiles.checked(request.change());
        var parts = OperationCodec.encode(new Operation.Make(change), node.seconds(), number);
        if (node.submit(
                Cpg.encode(node.id(), GROUP, node.pid(), parts),
                Guarantee.isImmediate(change) ? Sequel.MESSAGE : Sequel.ANSWER)) {
            pending.put(number, request);
        } else {
            request.answer(Errno.EBUSY, node.now());
        }
    }

    /** Somebody wants a lock of another to be removed if it has expired. */
    void askToUnlock(String path) {
        var core = replica;
        var lock = core == null ? null : core.tree().find(path);
        if (lock != null && open && node.count().quorate()) {
            send(OperationCodec.encode(new Operation.RequestUnlock(lock.checksum(), path), node.seconds(), ++count));
        }
    }

    /** The {@code config_version} that the node uses. */
    long configVersion() {
        return configuration.version();
    }

    /** What readers on this node see; null while there is no replica. */
    @Nullable
    Tree tree() {
        return replica == null ? null : replica.tree();
    }

    // ---- the disk

    /** At once if somebody waits for it. */
    private void write() {
        if (writing != null || queue.isEmpty() || broken) {
            return;
        }
        long delay = queue.delayNanos();
        if (delay == 0) {
            beginToWrite();
        } else if (!node.isArmed(Slot.WRITE) || node.now() + delay < dueNanos) {
            dueNanos = node.now() + delay;
            node.armIn(Slot.WRITE, delay);
        }
    }

    private void beginToWrite() {
        if (writing != null || queue.isEmpty() || broken) {
            return;
        }
        node.disarm(Slot.WRITE);
        writing = queue.take();
        var chance = node.chance();
        long takes = node.disk().isSlow()
                ? chance.between(World.SECOND, 5 * World.SECOND)
                : chance.between(World.MILLISECOND / 5, 3 * World.MILLISECOND);
        node.armIn(Slot.COMMIT, takes);
    }

    private void written() {
        var batch = writing;
        if (batch == null) {
            return;
        }
        if (node.disk().isFull()) {
            storeFailed();
            return;
        }
        writing = null;
        var tree = batch.tree();
        if (tree != null) {
            node.disk().commit(batch.rows(), tree.versionRow());
        }
        force();
        if (broken) {
            storeRecovered();
        }
        var lineage = batch.barrier();
        if (lineage != null) {
            node.disk().save(lineage);
        }
        report(batch.checkpoint());
        write();
    }

    private void report(@Nullable Checkpoint durable) {
        if (durable != null && !broken) {
            later(() -> on(new ReplicaEvent.Flushed(durable)));
        }
    }

    private void force() {
        if (!node.disk().isForced()) {
            var forced = node.disk().force();
            node.world().judge().forced(node, forced.put());
            if (marking) {
                node.disk().reach();
            }
        }
    }

    /** Leaves the group, and retries the batch until the disk has room again. */
    private void storeFailed() {
        node.armIn(Slot.COMMIT, World.SECOND);
        var core = replica;
        if (broken || core == null) {
            return;
        }
        broken = true;
        node.world().note(() -> node + " cannot write to its disk");
        if (marking) {
            node.disk().mark(VotingRight.markAfterFailure(core.tree()));
        }
        marking = false;
        held.clear();
        var members = inGroup ? core.members() : List.<Member>of();
        on(new ReplicaEvent.Expelled("the database failed"));
        node.disarm(Slot.REJOIN);
        votingRight.storeFailed(core, members);
    }

    private void storeRecovered() {
        broken = false;
        node.world().note(() -> node + " can write to its disk again");
        if (replica != null) {
            follow(votingRight.storeRecovered(node.ringVotes()), replica);
        }
        node.armIn(Slot.REJOIN, World.MILLISECOND);
    }

    /** Returns whether changes of a replaced copy wait for their replay. */
    public boolean hasPendingMerge() {
        return !merges.isEmpty();
    }

    /** Returns whether a path waits for its replay. */
    public boolean willReplay(String path) {
        return merges.stream()
                .flatMap(merge -> merge.edits().stream())
                .anyMatch(edit -> edit.path().equals(path));
    }
}
