package org.quorate.clusterfs.service;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.commit.TemporaryFiles;
import org.quorate.clusterfs.commit.WriteGate;
import org.quorate.clusterfs.merge.Lineage;
import org.quorate.clusterfs.merge.Replay;
import org.quorate.clusterfs.replica.Absence;
import org.quorate.clusterfs.replica.Checkpoint;
import org.quorate.clusterfs.replica.Guarantee;
import org.quorate.clusterfs.replica.Identity;
import org.quorate.clusterfs.replica.LockAge;
import org.quorate.clusterfs.replica.Member;
import org.quorate.clusterfs.replica.Mode;
import org.quorate.clusterfs.replica.Moment;
import org.quorate.clusterfs.replica.Replica;
import org.quorate.clusterfs.replica.ReplicaEffect;
import org.quorate.clusterfs.replica.ReplicaEffect.Leave.Return;
import org.quorate.clusterfs.replica.ReplicaEvent;
import org.quorate.clusterfs.replica.ReplicaTimer;
import org.quorate.clusterfs.replica.RingVotes;
import org.quorate.clusterfs.replica.VotingRight;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Frame;
import org.quorate.clusterfs.wire.FrameCodec;
import org.quorate.clusterfs.wire.Operation;
import org.quorate.group.GroupException;
import org.quorate.group.GroupMember;
import org.quorate.node.FatalErrors;
import org.quorate.spi.history.TreeRecorder;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.TreeStore;
import org.quorate.status.ClusterLog;
import org.quorate.tree.TreeListener;
import org.quorate.tree.TreeProblem;

/**
 * Runs the replica: passes it the events of the group, the quorum, the store and the timers, one at a time, and performs its effects.
 *
 * <p>The guard is the replica's lock, and no blocking call is made while it is held. A small change is applied on the ring thread, which never
 * waits for the guard.
 */
@SuppressWarnings("deprecation") // scheduling hints are deprecated for plugins only
final class ReplicaHost {
    private static final System.Logger LOG = System.getLogger(ReplicaHost.class.getName());

    /** How long a protocol message may wait for space in the send queue. After that, this node would only delay the others. */
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(30);

    /** How long a temporary file may wait for its removal. After a restart it is found again. */
    private static final Duration LEFT_OVER_TIMEOUT = Duration.ofHours(1);

    /** The largest change that is applied on the ring thread. Copying it takes less than a tenth of a millisecond. */
    private static final int MAX_AT_ONCE_BYTES = 256 << 10;

    private final Guard guard = new Guard();
    private final ReplicaMetrics metrics = new ReplicaMetrics();
    private final Damage damage;
    private final FatalErrors errors;
    private final Supplier<RingVotes> votes;
    private final Predicate<List<Member>> complete;
    private final Listeners listeners;
    private final BlockingDetector blockingDetector;
    private final Recorders recorders;
    private final TemporaryNames temporaryNames;
    private final TemporaryJournal journal;
    private final TemporaryFiles temporaryFiles;
    private final StoreWriter writer;
    private final Persistence persistence;
    private final Outbox outbox;
    private final Replica replica;
    private final VersionMark mark;
    private final CapacityWarning capacity;
    private volatile boolean tracksReceipt;
    private final Health health;
    private final VotingRight votingRight;
    private final ScheduledExecutorService timer;
    private final BackgroundTasks background;
    private final GroupMembership membership;
    private final Resubmission resubmission;

    /** Requests that are completed as soon as the guard is released. */
    private final Queue<Request> answered = new ConcurrentLinkedQueue<>();

    private final Map<ReplicaTimer, Future<?>> armed = new EnumMap<>(ReplicaTimer.class);
    private volatile Tree tree;
    private volatile String text = "not in the group";
    private volatile String acknowledgementRule = "";
    private volatile List<Member> members = List.of();
    private volatile List<Member> processes = List.of();
    private RingVotes counted = RingVotes.NONE;
    private final WriteGate gate = new WriteGate();
    private boolean swept;
    private boolean merging;

    /**
     * Creates a host that has not joined the group.
     *
     * @param damage why the store has no tree; the given one is then empty, and will be replaced by that of a majority
     * @param mark the highest version that this node has stored; it is notified when the node may vote
     * @param votes returns the current vote tally
     * @param complete whether the group has all the nodes of the ring
     */
    ReplicaHost(
            TreeStore store,
            Tree tree,
            @Nullable StoreException damage,
            VersionMark mark,
            CapacityWarning capacity,
            Health health,
            FatalErrors errors,
            Supplier<RingVotes> votes,
            Predicate<List<Member>> complete,
            Identity identity,
            BlockingDetector blockingDetector,
            Listeners listeners,
            TemporaryNames temporaryNames,
            ScheduledExecutorService timer) {
        this.damage = new Damage(damage, errors);
        this.mark = mark;
        this.capacity = capacity;
        this.health = health;
        this.errors = errors;
        this.votes = votes;
        this.complete = complete;
        this.blockingDetector = blockingDetector;
        this.listeners = listeners;
        this.recorders = new Recorders(blockingDetector);
        this.temporaryNames = temporaryNames;
        this.timer = timer;
        this.tree = tree;
        this.background = new BackgroundTasks(timer);
        this.membership = new GroupMembership(this, guard, background);
        this.journal = new TemporaryJournal(mark.directory());
        this.temporaryFiles = new TemporaryFiles(journal.load(), tree);
        this.outbox = new Outbox(
                ReplicaHost::seconds, () -> votes.get().quorate(), this::removeLeftOver, background, temporaryFiles);
        this.writer = new StoreWriter(
                store, tree, mark::stored, this::flushed, this::storeFailed, this::storeRecovered, metrics);
        this.persistence = new Persistence(writer, mark.lineage(), this.damage);
        this.resubmission = new Resubmission(outbox, new Deadlines(timer));
        var stored = mark.lineage().load(message -> health.log(ClusterLog.ERROR, message));
        var setup = new Replica.Setup(
                Lineage.resume(stored, mark.version(), tree),
                damage == null && mark.lineage().isStandalone(tree),
                outbox::beforeUnacknowledged,
                outbox::pendingRenames,
                identity);
        this.replica = new Replica(tree, setup, now());
        this.votingRight = new VotingRight(mark.version(), tree.version());
        if (!votingRight.isComplete()) {
            mark.incomplete(tree.version());
        }
        if (!temporaryFiles.journal(0).isEmpty()) {
            var _ = writeJournal(); // later commits must not hide the loss from the next process
        }
        writer.start();
        checkCapacity(tree);
        if (damage != null) {
            background.later(Damage.TIMEOUT_SECONDS, this::refuseDamage);
        }
    }

    /** Reports whether other nodes could have a copy. Does not block, because the ring thread calls it. */
    void others(boolean any) {
        background.execute(any ? this::reportDamage : this::refuseDamage);
    }

    private void reportDamage() {
        try (var _ = guard.enter()) {
            damage.tell();
        }
    }

    private void refuseDamage() {
        try (var _ = guard.enter()) {
            damage.refuse();
        }
    }

    /** A majority without this node has every acknowledged change. */
    private void replaceDamaged(Session of) {
        if (damage.isThere() && replica.mode() == Mode.SYNCED && counted.ringOfMajority(replica.members()) > 0) {
            persistence.replaceWith(tree);
            recorders.found(tree);
            opened(of);
        }
    }

    private static int seconds() {
        return (int) (System.currentTimeMillis() / 1000);
    }

    private static Moment now() {
        return new Moment(System.nanoTime(), seconds());
    }

    Tree tree() {
        return tree;
    }

    ReplicaMetrics metrics() {
        return metrics;
    }

    String text() {
        return text;
    }

    String acknowledgementRule() {
        return acknowledgementRule;
    }

    List<Member> members() {
        return members;
    }

    /** Returns the members, and the nodes that are fetching a snapshot. */
    List<Member> processes() {
        return processes;
    }

    List<LockAge> locks() {
        try (var _ = guard.enter()) {
            return replica.locks(now());
        }
    }

    Optional<List<Absence>> absences() {
        try (var _ = guard.enter()) {
            return replica.absences();
        }
    }

    boolean isReplayPending(String path) {
        try (var _ = guard.enter()) {
            return replica.isReplayPending(path);
        }
    }

    Optional<Boolean> checksumMatched() {
        try (var _ = guard.enter()) {
            return replica.checksumMatched();
        }
    }

    /** Returns whether a temporary file lacks content that this node has acknowledged. */
    boolean isIncomplete(String path) {
        return temporaryFiles.isIncomplete(path);
    }

    /** Keeps a temporary file incomplete although it was created again. */
    void continued(String path) {
        temporaryFiles.continued(path);
        var _ = writeJournal();
    }

    /** Returns whether the engine can tell when all ring members have received a change. */
    boolean tracksReceipt() {
        return tracksReceipt;
    }

    /** Returns whether an entry is known to be on the disks of a quorum. */
    boolean isDurable(Entry entry) {
        return entry.version() <= outbox.durableVersion();
    }

    void submit(Request request) {
        outbox.submit(request);
    }

    /** @param prompt whether the listener promises not to block */
    void tell(TreeListener listener, boolean prompt) {
        try (var _ = guard.enter()) {
            blockingDetector.add(listener, prompt);
            listeners.add(listener);
        }
    }

    void forget(TreeListener listener) {
        listeners.remove(listener);
        blockingDetector.remove(listener);
    }

    void record(TreeRecorder recorder, boolean prompt) {
        recorder.attached(() -> background.execute(() -> {
            try (var _ = guard.enter()) {
                recorders.resend(recorder, tree);
            }
        }));
        try (var _ = guard.enter()) {
            blockingDetector.add(recorder, prompt);
            if (!damage.isThere()) {
                recorders.add(recorder, tree);
            } else {
                recorders.addLater(recorder);
            }
        }
    }

    void forget(TreeRecorder recorder) {
        recorders.remove(recorder);
        blockingDetector.remove(recorder);
    }

    /** Returns the object that joins and leaves the group. */
    GroupMembership membership() {
        return membership;
    }

    /** Commits the pending changes and stops all threads. Leave the group first. */
    void close() {
        background.close();
        outbox.refuseAll(Errno.EBUSY);
        writer.close();
        journal.close();
    }

    // ---- failures of the store

    /** Runs on the store thread. The node must stop acknowledging changes before the failed requests are answered. */
    private void storeFailed(String message) {
        stopWriting();
        health.report(TreeProblem.STORE_FAILED, message + ". The node retries and resumes without a restart", true);
        background.execute(() -> {
            stopWriting(); // an earlier recovery may have run meanwhile
            var before = members;
            membership.suspend("the store failed");
            try (var _ = guard.enter()) {
                votingRight.storeFailed(replica, before);
                text = "stopped: " + message;
            }
        });
    }

    private void stopWriting() {
        mark.storeFailed(VotingRight.markAfterFailure(tree));
        outbox.refuseAll(Errno.EIO);
    }

    /** Runs on the store thread. */
    private void storeRecovered() {
        health.resolve(TreeProblem.STORE_FAILED, "the database can be written again");
        background.execute(() -> {
            try (var _ = guard.enter()) {
                text = replica.text();
                follow(votingRight.storeRecovered(votes.get()));
                temporaryNames.abandonAll();
                swept = false;
                outbox.acceptAgain();
            }
            membership.resume();
        });
    }

    private void follow(VotingRight.Step step) {
        switch (step) {
            case NONE -> {}
            case VOTE -> mark.complete();
            case VOTE_AND_COMMIT -> {
                mark.complete();
                writer.write(tree, List.of(), List.of());
                writer.hurry();
            }
            case ABSTAIN -> mark.mayHaveMissedChanges();
        }
    }

    /** Returns how long the running commit has taken so far. */
    Duration storeBusyFor() {
        return writer.busyFor();
    }

    /** Returns whether the node stays outside the group because its store is too slow. */
    boolean isStalled() {
        return persistence.isStalled();
    }

    /** Returns whether the store is fast enough for the group. Called with the guard held. */
    boolean storeKeepsUp() {
        return persistence.keepsUp(tree);
    }

    /** Returns why the store had no tree, or null if it has one. */
    @Nullable
    String damage() {
        return damage.message();
    }

    // ---- events

    void on(Session from, ReplicaEvent event) {
        try {
            try (var _ = guard.enter()) {
                if (from == membership.session()) {
                    followVotes();
                    handle(from, event);
                }
            }
            answer(false);
            outbox.decide(false);
        } catch (RuntimeException | Error e) {
            failed(e);
        }
    }

    /**
     * Applies a change on the ring thread if it is small, all listeners are non-blocking, and the guard is free. Returns whether it
     * did.
     */
    boolean take(Session from, ReplicaEvent.Delivered event) {
        boolean isSmall = event.message().remaining() <= MAX_AT_ONCE_BYTES;
        if (!isSmall) {
            return false;
        }
        var held = guard.tryEnter();
        if (held == null) {
            return false;
        }
        try {
            try (held) {
                if (from != membership.session() || !isSettled() || !replica.makesNow(event) || !isPrompt(event)) {
                    return false;
                }
                blockingDetector.begin();
                try {
                    handle(from, event);
                } finally {
                    blockingDetector.end();
                }
            }
            answer(true);
        } catch (RuntimeException | Error e) {
            failed(e);
        }
        return true;
    }

    /** Returns whether the copy is complete and the votes are current, so that a change causes no other work. */
    private boolean isSettled() {
        return !damage.isThere() && votingRight.isComplete() && counted.equals(votes.get());
    }

    private boolean isPrompt(ReplicaEvent.Delivered change) {
        return blockingDetector.allNonBlocking()
                && (!change.sender().equals(replica.self()) || outbox.isPrompt(FrameCodec.count(change.message())));
    }

    private void handle(Session from, ReplicaEvent event) {
        if (event instanceof ReplicaEvent.MembershipChanged) {
            tracksReceipt = from.group().tracksReceipt();
            outbox.membersChanged();
        }
        perform(from, replica.on(event, now()));
        if (replica.mode() != Mode.SYNCED) {
            text = replica.text();
        }
        replaceDamaged(from);
        followCompleteness();
    }

    private void failed(Throwable e) {
        LOG.log(Level.DEBUG, "clusterfs failed", e);
        errors.stopNode("clusterfs: fatal error: " + e + "; report this, and restart the node", 1);
    }

    /** Runs on the store thread. */
    private void flushed(Checkpoint checkpoint) {
        Session current;
        try (var _ = guard.enter()) {
            current = membership.session();
        }
        if (current != null) {
            on(current, new ReplicaEvent.Flushed(checkpoint));
        }
    }

    /** Reports a new vote tally; {@code rights} is true if quorum was gained or lost. */
    void votesChanged(boolean rights) {
        background.immediately(() -> {
            try (var _ = guard.enter()) {
                followVotes();
                followCompleteness();
                if (rights) {
                    listeners.allChanged();
                }
            }
            answer(false);
            outbox.decide(false);
        });
    }

    /** Completes the answered requests. With {@code promptOnly}, callers that may block are served in the background. */
    private void answer(boolean promptOnly) {
        for (var request = answered.poll(); request != null; request = answered.poll()) {
            if (promptOnly && !request.isPrompt()) {
                background.execute(request::complete);
            } else {
                request.complete();
            }
        }
    }

    private void followCompleteness() {
        boolean wasComplete = votingRight.isComplete();
        follow(votingRight.follow(replica, votes.get(), damage.isThere()));
        if (!wasComplete && votingRight.isComplete()) {
            LOG.log(Level.INFO, "clusterfs: this node is synchronised and votes again");
            followVotes();
        }
    }

    private void followVotes() {
        var current = membership.session();
        var count = votingRight.countFor(replica, votes.get(), damage.isThere());
        if (!count.equals(counted) && current != null) {
            counted = count;
            perform(current, replica.on(new ReplicaEvent.Counted(count), now()));
            acknowledgementRule = replica.mode() == Mode.SYNCED ? replica.acknowledgementRule() : "";
        }
    }

    // ---- effects

    private void perform(Session of, List<ReplicaEffect> effects) {
        outbox.durableUpTo(replica.durableVersion());
        for (var effect : effects) {
            perform(of, effect);
        }
        if (merging != replica.isMerging()) {
            merging = !merging;
            text = gate.hasPassed() ? replica.text() : text;
        }
    }

    private void perform(Session of, ReplicaEffect effect) {
        switch (effect) {
            case ReplicaEffect.Send(var frame) -> background.execute(() -> send(of, null, frame));
            case ReplicaEffect.Reply(var receivers, var frame) -> background.execute(() -> send(of, receivers, frame));
            case ReplicaEffect.Submit(var operation) -> {
                if (operation instanceof Operation.Make(Change.Unlock _)) {
                    metrics.brokeLock();
                }
                background.execute(() -> outbox.sendUnasked(operation, SYNC_TIMEOUT));
            }
            case ReplicaEffect.Made made -> made(of, made);
            // Other members may have applied it, so the outcome is unknown.
            case ReplicaEffect.Dropped(long count, var _) -> outbox.dropped(count, Errno.EBUSY);
            case ReplicaEffect.Replaced replaced -> {
                if (temporaryFiles.replaced(replaced, replica.self().nodeId())) {
                    var _ = writeJournal();
                }
                tree = replaced.after();
                outbox.failUnacknowledged(Errno.EBUSY);
                listeners.replaced();
                store(tree, replaced.put(), replaced.removed());
                recorders.takenOver(replaced);
            }
            case ReplicaEffect.Raised(var _, var after) -> {
                tree = after;
                store(after, List.of(), List.of());
                shared();
            }
            case ReplicaEffect.Arm(var which, long token, long delayNanos) -> {
                var before = armed.put(which, arm(of, which, token, delayNanos));
                if (before != null) {
                    before.cancel(false);
                }
            }
            case ReplicaEffect.Save(var lineage) -> persistence.save(lineage);
            case ReplicaEffect.Flush(var checkpoint, boolean urgent) -> persistence.flush(checkpoint, urgent);
            case ReplicaEffect.Stalled() -> persistence.stalled();
            case ReplicaEffect.Resubmit(long batch, var steps) -> background.execute(() -> resubmit(of, batch, steps));
            case ReplicaEffect.Merged(var id, int paths, int conflicts) ->
                ConflictReminder.merged(health, id, paths, conflicts);
            case ReplicaEffect.Moved moved -> moved(of, moved);
            case ReplicaEffect.Leave(var why, var returns) -> left(of, why, returns);
            case ReplicaEffect.Report(var report) -> LOG.log(Level.WARNING, "clusterfs: {0}", report);
        }
    }

    private void made(Session of, ReplicaEffect.Made made) {
        var applied = made.applied();
        if (applied.isChange()) {
            tree = applied.after();
            listeners.applied(applied);
            store(applied.after(), applied.put(), applied.removed());
        }
        var journaled = temporaryFiles.made(made) ? writeJournal() : null;
        var request = made.own() ? outbox.delivered(made.count()) : null;
        if (request != null && request.made(applied)) {
            // The last message of a request has its strongest guarantee.
            if (made.guarantee() != Guarantee.APPLIED) {
                outbox.awaitAcknowledgement(of.group(), request, applied.after().version(), made.guarantee());
            } else if (journaled != null) {
                completeAfter(journaled, request);
            } else {
                answered.add(request);
            }
            if (made.guarantee() == Guarantee.STORED) {
                of.group().whenSent(writer::hurry); // concurrent writers share one commit
            }
            var leftOver = request.leftOver();
            if (leftOver != null) {
                removeLeftOver(leftOver);
            }
        }
        recorders.made(applied, members.size() == 1, request);
    }

    private static void completeAfter(CompletableFuture<Void> journaled, Request request) {
        var _ = journaled.whenComplete((_, failure) -> {
            if (failure == null) {
                request.complete();
            } else {
                request.refuse(Errno.EIO, String.valueOf(failure.getMessage()));
            }
        });
    }

    private CompletableFuture<Void> writeJournal() {
        return journal.write(() -> temporaryFiles.journal(outbox.durableVersion()));
    }

    private void store(Tree after, List<Entry> put, List<Entry> removed) {
        persistence.store(after, put, removed);
        checkCapacity(after);
    }

    /** A batch that failed is reported after a second, so that the replica does not retry it in a tight loop. */
    private void resubmit(Session of, long batch, List<Replay.Step> steps) {
        resubmission.submit(
                steps,
                acknowledged ->
                        background.later(acknowledged ? 0 : 1, () -> on(of, new ReplicaEvent.Resubmitted(batch))));
    }

    private void checkCapacity(Tree of) {
        capacity.news(of).ifPresent(news -> background.execute(() -> LOG.log(Level.WARNING, "clusterfs: {0}", news)));
    }

    private void removeLeftOver(String path) {
        List<Operation> delete = List.of(new Operation.Make(new Change.Delete(path)));
        long deadline = System.nanoTime() + LEFT_OVER_TIMEOUT.toNanos();
        background.execute(() -> outbox.submit(new Request("clean up " + path, delete, null, deadline)));
    }

    private Future<?> arm(Session of, ReplicaTimer which, long token, long delayNanos) {
        return timer.schedule(
                () -> on(of, new ReplicaEvent.TimerExpired(which, token)), delayNanos, TimeUnit.NANOSECONDS);
    }

    /** Sends to the whole group, in order, unless receivers are given. */
    private void send(Session of, @Nullable List<Member> receivers, Frame frame) {
        try (var _ = guard.enter()) {
            if (of != membership.session()) {
                return; // of an earlier session
            }
        }
        try {
            if (receivers == null) {
                of.group().send(SYNC_TIMEOUT, FrameCodec.encode(frame));
            } else {
                var targets = receivers.stream()
                        .map(member -> new GroupMember(member.nodeId(), member.pid()))
                        .toList();
                of.group().sendUnordered(targets, SYNC_TIMEOUT, FrameCodec.encode(frame));
            }
        } catch (GroupException e) {
            on(of, new ReplicaEvent.Expelled("a message could not be sent: " + e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void moved(Session of, ReplicaEffect.Moved moved) {
        metrics.moved(moved.to(), System.nanoTime());
        if (WriteGate.closes(moved.to(), replica.lacksTrees())) {
            outbox.close();
        }
        text = replica.text();
        members = replica.members();
        processes = replica.processes();
        acknowledgementRule = moved.to() == Mode.SYNCED ? replica.acknowledgementRule() : "";
        LOG.log(Level.INFO, "clusterfs: {0} -> {1}: {2}", moved.from(), moved.to(), moved.why());
        if (moved.to() != Mode.SYNCED) {
            return;
        }
        membership.synced();
        shared();
        if (complete.test(processes)) {
            of.group().stateTransferred();
        }
        if (!damage.isThere()) {
            opened(of);
        } else {
            text = "waiting for a majority that has a copy: the store is damaged";
        }
    }

    /** Tells the history that other members have this copy too. */
    private void shared() {
        if (members.size() > 1) {
            recorders.shared(tree);
        }
    }

    private void opened(Session of) {
        follow(of, gate.synced(complete.test(processes), replica.lacksTrees()));
    }

    private void memberTimeout(Session of) {
        try (var _ = guard.enter()) {
            if (of == membership.session() && replica.mode() == Mode.SYNCED && !gate.hasPassed()) {
                follow(of, gate.timedOut(replica.lacksTrees()));
            }
        }
    }

    private void follow(Session of, WriteGate.Step step) {
        text = replica.text();
        switch (step) {
            case WAIT_FOR_MEMBERS -> {
                text = "waiting for other nodes of the ring to join the group";
                background.later(WriteGate.MEMBER_TIMEOUT_SECONDS, () -> memberTimeout(of));
            }
            case HOLD -> LOG.log(Level.INFO, "clusterfs: changes are {0}", text);
            case SEND -> open(of);
        }
    }

    private void open(Session of) {
        outbox.open(of.group());
        outbox.decide(false);
        if (!swept) {
            swept = true;
            background.execute(this::sweep);
        }
        background.execute(outbox::sendHeld);
    }

    /** Removes temporary files that an earlier process of this node, or a failure of the store, has left. */
    private void sweep() {
        int self = replica.self().nodeId();
        for (var entry : tree.inodes()) {
            if (entry.writer() == self && temporaryNames.isLeftOver(entry.name())) {
                removeLeftOver(entry.path());
            }
        }
    }

    private void left(Session of, String why, Return returns) {
        gate.left();
        metrics.moved(Mode.LEFT, System.nanoTime());
        members = List.of();
        processes = List.of();
        text = replica.text();
        armed.values().forEach(future -> future.cancel(false));
        armed.clear();
        outbox.close();
        background.execute(() -> outbox.endPending(Errno.EBUSY)); // this may be the thread of the ring
        membership.left(of, why, returns);
    }
}
