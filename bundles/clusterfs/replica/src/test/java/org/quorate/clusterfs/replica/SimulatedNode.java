package org.quorate.clusterfs.replica;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.merge.Cluster;
import org.quorate.clusterfs.merge.Lineage;
import org.quorate.clusterfs.merge.LineageCodec;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.DamagedTreeException;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Guests;
import org.quorate.clusterfs.tree.MalformedException;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeLoader;
import org.quorate.clusterfs.wire.Ancestry;
import org.quorate.clusterfs.wire.Bytes;
import org.quorate.clusterfs.wire.Frame;
import org.quorate.clusterfs.wire.FrameCodec;
import org.quorate.clusterfs.wire.Operation;
import org.quorate.clusterfs.wire.OperationCodec;

/** A node with its replica and a disk that loses what was not committed. */
final class SimulatedNode {
    /** A file that marks a tree as that of another cluster. */
    static final String FOREIGN = "foreign";

    static final Cluster OTHER_CLUSTER = new Cluster("other", Map.of("x1", 1));

    final int id;
    final ArrayDeque<ReplicaEvent> inbox = new ArrayDeque<>();
    final ArrayDeque<ByteBuffer> outbox = new ArrayDeque<>();
    final List<Asked> asked = new ArrayList<>();
    final List<String> reports = new ArrayList<>();
    boolean alive;
    boolean inGroup;
    boolean deaf;

    /** Whether its store commits nothing. */
    boolean stalled;

    /** Whether it runs without a cluster, from its next start. */
    boolean standalone;

    Cluster cluster = new Cluster("test", Map.of());

    /** Whether it behaves as pmxcfs. */
    boolean original;

    /** Whether it behaves as an older release: it sends no ancestry, and no member reads one. */
    boolean withoutAncestry;

    /** Whether it sends only the part of its ancestry that release 0.3.0 knows. */
    boolean withoutEvidence;

    int clockErrorSeconds;

    /** The tree before a change of this node that the other members have not received. */
    @Nullable
    Tree beforeUnacknowledged;

    final List<ReplicaEffect.Merged> merged = new ArrayList<>();

    /** How often it told what it has. */
    int rounds;

    /** How often it sent its whole index. */
    int states;

    /** Messages with entries that it sent, with one and with many. */
    int updates;

    int bundles;

    /** How often a copy with a history of its own was replaced. */
    int snapshots;

    /** All frames of rounds and transfers that it sent. */
    final List<Frame> sent = new ArrayList<>();

    int part;
    Member member;
    Replica replica;

    private final SimulatedGroup group;
    private final ArrayDeque<Asked> held = new ArrayDeque<>();
    private final Map<Long, Asked> pending = new HashMap<>();
    private final List<Asked> uncommitted = new ArrayList<>();
    private final EnumMap<ReplicaTimer, Armed> timers = new EnumMap<>(ReplicaTimer.class);
    private List<Member> seen = List.of();
    private Tree stored = Tree.empty();

    /** The tree after the last effect, which the next commit stores. */
    private Tree written = stored;

    private byte @Nullable [] lineage;
    private long reached;

    /** Writes of the lineage that wait for a stalled store. */
    private final List<Runnable> disk = new ArrayList<>();

    private @Nullable Checkpoint checkpoint;
    private final List<Asked> batch = new ArrayList<>();
    private long batchNumber;
    private RingVotes votes = RingVotes.NONE;
    private long count;
    private int rejoinIn;

    private record Armed(long token, long deadlineNanos) {}

    /** A change that was asked for on this node, and what became of it. */
    static final class Asked {
        final Change change;

        @Nullable
        Errno error;

        boolean done;
        long version;

        @Nullable
        Tree before;

        Asked(Change change) {
            this.change = change;
        }

        boolean acknowledged() {
            return done && error == null;
        }

        void end(@Nullable Errno result) {
            error = result;
            done = true;
        }
    }

    SimulatedNode(int id, SimulatedGroup group) {
        this.id = id;
        this.group = group;
        this.member = new Member(id, 1000);
        this.replica = replica(stored);
    }

    private Replica replica(Tree tree) {
        written = tree;
        try {
            var resumed = Lineage.resume(lineage == null ? null : LineageCodec.decode(lineage), reached, tree);
            return new Replica(
                    tree,
                    new Replica.Setup(
                            resumed,
                            original || standalone,
                            this::beforeUnacknowledged,
                            this::pendingRenames,
                            new Configuration()),
                    group.policy,
                    now());
        } catch (MalformedException e) {
            throw new AssertionError("what was stored must load", e);
        }
    }

    /** Replaces the home directory by a new one with this database. */
    void reinstall(Tree tree) {
        lineage = null;
        reached = 0;
        store(tree);
    }

    void takeDiskOf(SimulatedNode other) {
        lineage = other.lineage;
        reached = other.reached;
        store(other.stored);
    }

    Tree tree() {
        return replica.tree();
    }

    /** A disk with this tree in it. */
    void store(Tree tree) {
        stored = tree;
        replica = replica(tree);
    }

    void start() {
        group.log.add(this + " starts");
        alive = true;
        member = new Member(id, member.pid() + 1);
        try {
            var rows = new ArrayList<Entry>(List.of(stored.root()));
            stored.inodes().forEach(rows::add);
            replica = replica(TreeLoader.load(rows, Guests.NONE));
        } catch (DamagedTreeException e) {
            throw new AssertionError("what was stored must load", e);
        }
        votes = RingVotes.NONE;
        batch.clear();
        held.clear();
        join();
    }

    void crash() {
        group.log.add(this + " crashes");
        alive = false;
        inGroup = false;
        inbox.clear();
        outbox.clear();
        timers.clear();
        disk.clear();
        checkpoint = null;
        endAll(Errno.EIO);
        group.reconfigure();
    }

    private void join() {
        inGroup = true;
        seen = List.of();
        inbox.clear();
        outbox.clear();
        inbox.add(new ReplicaEvent.Joining(member));
        inbox.add(new ReplicaEvent.Counted(votes));
        group.reconfigure();
    }

    void votes(RingVotes count) {
        if (!votes.equals(count)) {
            votes = count;
            inbox.add(new ReplicaEvent.Counted(count));
        }
    }

    void membership(List<Member> members) {
        if (!members.equals(seen)) {
            var before = seen;
            var joined =
                    members.stream().filter(other -> !before.contains(other)).toList();
            var down = before.stream()
                    .filter(other -> !members.contains(other) && !sharesRingWith(group.node(other.nodeId())))
                    .toList();
            seen = members;
            group.log.add(this + " will see " + members);
            inbox.add(new ReplicaEvent.MembershipChanged(members, joined, down));
        }
    }

    private boolean sharesRingWith(SimulatedNode other) {
        return other.alive && other.part == part;
    }

    /** Asks for a change, as a caller on this node. */
    Asked ask(Change change) {
        var request = new Asked(change);
        asked.add(request);
        if (!votes.quorate()) {
            request.end(Errno.EACCES);
        } else if (replica.mode() != Mode.SYNCED) {
            held.add(request);
        } else {
            send(request);
        }
        return request;
    }

    private void send(Asked request) {
        pending.put(++count, request);
        var parts = OperationCodec.encode(new Operation.Make(request.change), now().seconds(), count);
        outbox.add(Bytes.join(parts));
    }

    boolean canAct() {
        return alive && (!inbox.isEmpty() && !deaf || !outbox.isEmpty() || checkpoint != null && !stalled);
    }

    void act(Random random) {
        switch (random.nextInt(4)) {
            case 0 -> group.order(this);
            case 1 -> commit();
            default -> process();
        }
    }

    void process() {
        var event = deaf ? null : inbox.poll();
        if (event != null && !(original && isUnknownToOriginals(event))) {
            replica.on(event, now()).forEach(this::perform);
        }
        acknowledge();
        reportBatch();
    }

    private void reportBatch() {
        if (!batch.isEmpty() && batch.stream().allMatch(request -> request.done)) {
            inbox.add(new ReplicaEvent.Resubmitted(batchNumber));
            batch.clear();
        }
    }

    private static boolean isUnknownToOriginals(ReplicaEvent event) {
        try {
            return event instanceof ReplicaEvent.Delivered(var _, var message)
                    && switch (FrameCodec.decode(message)) {
                        case Frame.Origin _, Frame.Summary _, Frame.StateHead _, Frame.Inodes _, Frame.Bundle _ -> true;
                        case Frame.Transfer _ -> true;
                        default -> false;
                    };
        } catch (MalformedException e) {
            return false;
        }
    }

    void tick() {
        if (alive && !inGroup && !stalled && --rejoinIn <= 0) {
            join();
        }
        for (var timer : ReplicaTimer.values()) {
            var armed = timers.get(timer);
            if (alive && armed != null && armed.deadlineNanos <= now().nanos()) {
                timers.remove(timer);
                replica.on(new ReplicaEvent.TimerExpired(timer, armed.token), now())
                        .forEach(this::perform);
                acknowledge();
            }
        }
    }

    private void perform(ReplicaEffect effect) {
        switch (effect) {
            case ReplicaEffect.Send(Frame.Confirm _) when original -> {} // it does not know how
            case ReplicaEffect.Send(Frame.Origin(int time, var epoch, var _))
            when original -> send(new Frame.State(time, epoch, tree().index().bytes()));
            case ReplicaEffect.Send(Frame.Origin _), ReplicaEffect.Send(Frame.Transfer _)
            when original || withoutAncestry -> {}
            case ReplicaEffect.Send(Frame.Origin(int time, var epoch, var all))
            when withoutEvidence ->
                send(new Frame.Origin(
                        time,
                        epoch,
                        new Ancestry(
                                all.provenance(),
                                all.node(),
                                all.fenceRecords(),
                                all.majority(),
                                all.forgotten(),
                                null)));
            case ReplicaEffect.Send(Frame.Summary _) when original -> {}
            case ReplicaEffect.Send(Frame.State _) when original -> {} // it has sent it at once
            case ReplicaEffect.Send(Frame.Bundle(int time, var epoch, var entries))
            when original -> entries.forEach(entry -> send(new Frame.Update(time, epoch, entry)));
            case ReplicaEffect.Send(var frame) -> send(frame);
            case ReplicaEffect.Reply(var receivers, var frame) ->
                receivers.forEach(receiver -> group.reply(this, receiver, Bytes.join(FrameCodec.encode(frame))));
            case ReplicaEffect.Submit(var operation) ->
                outbox.add(Bytes.join(OperationCodec.encode(operation, now().seconds(), ++count)));
            case ReplicaEffect.Made(boolean own, long made, var _, var applied, var guarantee) -> {
                written = applied.after();
                group.log.add(this + " made " + applied.put() + " " + applied.error());
                var request = own ? pending.remove(made) : null;
                if (request != null) {
                    request.error = applied.error();
                    request.version = written.version();
                    request.before = applied.before();
                    if (guarantee == Guarantee.STORED) {
                        uncommitted.add(request);
                    } else {
                        request.end(request.error);
                    }
                }
            }
            case ReplicaEffect.Dropped(long dropped, var error) -> {
                var request = pending.remove(dropped);
                if (request != null) {
                    request.end(error);
                }
            }
            case ReplicaEffect.Replaced replaced -> {
                written = replaced.after();
                snapshots += replaced.diverged() ? 1 : 0;
                uncommitted.forEach(request -> request.end(Errno.EBUSY));
                uncommitted.clear();
            }
            case ReplicaEffect.Flush flush -> checkpoint = flush.checkpoint();
            case ReplicaEffect.Stalled() -> {}
            case ReplicaEffect.Raised raised -> written = raised.after();
            case ReplicaEffect.Save(var next) -> {
                var tree = written;
                Runnable save = () -> {
                    stored = tree;
                    reached = stored.version() > 1 ? stored.version() : 0;
                    lineage = LineageCodec.encode(next);
                };
                if (stalled || !disk.isEmpty()) {
                    disk.add(save);
                } else {
                    save.run();
                }
            }
            case ReplicaEffect.Resubmit(long number, var steps) -> {
                batchNumber = number;
                batch.clear();
                steps.forEach(step -> step.changes().forEach(change -> batch.add(ask(change))));
            }
            case ReplicaEffect.Merged result -> merged.add(result);
            case ReplicaEffect.Arm(var timer, long token, long delay) ->
                timers.put(timer, new Armed(token, now().nanos() + delay));
            case ReplicaEffect.Moved(var from, var to, var why) -> {
                group.log.add(this + " " + from + " -> " + to + ": " + why);
                if (to == Mode.SYNCED) {
                    flushHeld();
                }
            }
            case ReplicaEffect.Leave(var why, var returns) -> leave(why, returns == ReplicaEffect.Leave.Return.NEVER);
            case ReplicaEffect.Report(var text) -> {
                reports.add(text);
                group.log.add(this + " " + text);
            }
        }
    }

    private void send(Frame frame) {
        sent.add(frame);
        rounds += frame instanceof Frame.Summary || original && frame instanceof Frame.State ? 1 : 0;
        states += frame instanceof Frame.State ? 1 : 0;
        updates += frame instanceof Frame.Update ? 1 : 0;
        bundles += frame instanceof Frame.Bundle ? 1 : 0;
        outbox.add(Bytes.join(FrameCodec.encode(frame)));
    }

    private void flushHeld() {
        while (!held.isEmpty()) {
            send(held.remove());
        }
    }

    private void leave(String why, boolean forGood) {
        reports.add(why);
        group.log.add(this + " leaves with " + inbox.size() + " unread");
        inGroup = false;
        inbox.clear();
        outbox.clear();
        rejoinIn = forGood ? Integer.MAX_VALUE : 5;
        pending.values().forEach(request -> request.end(Errno.EBUSY));
        pending.clear();
        uncommitted.forEach(request -> request.end(Errno.EBUSY));
        uncommitted.clear();
        group.reconfigure();
    }

    /** Stores everything, unless the store is stalled. */
    void commit() {
        if (stalled) {
            return;
        }
        disk.forEach(Runnable::run);
        disk.clear();
        stored = replica.tree();
        reached = stored.version();
        if (checkpoint != null) {
            inbox.add(new ReplicaEvent.Flushed(checkpoint));
            checkpoint = null;
        }
    }

    private void acknowledge() {
        for (var requests = uncommitted.iterator(); requests.hasNext(); ) {
            var request = requests.next();
            if (request.version <= replica.durableVersion()) {
                request.end(request.error);
                requests.remove();
            }
        }
    }

    private @Nullable Tree beforeUnacknowledged() {
        return beforeUnacknowledged != null || uncommitted.isEmpty()
                ? beforeUnacknowledged
                : uncommitted.getFirst().before;
    }

    private List<String> pendingRenames() {
        return pending.values().stream()
                .map(request -> request.change instanceof Change.Rename rename ? rename.from() : "")
                .filter(Paths::isTemporary)
                .toList();
    }

    private final class Configuration implements Identity {
        @Override
        public String nodeName() {
            return "n" + id;
        }

        @Override
        public OptionalInt nodeId(String name) {
            return OptionalInt.of(Integer.parseInt(name.substring(1)));
        }

        @Override
        public OptionalInt switchedOff(Entry record) {
            return OptionalInt.of(Integer.parseInt(record.name().substring(1)));
        }

        @Override
        public Cluster activeCluster() {
            return cluster;
        }

        @Override
        public @Nullable Cluster declaredIn(Tree tree) {
            return tree.find(FOREIGN) == null ? null : OTHER_CLUSTER;
        }
    }

    private void endAll(Errno error) {
        for (var requests : List.of(held, pending.values(), uncommitted)) {
            requests.forEach(request -> request.end(error));
            requests.clear();
        }
    }

    @Override
    public String toString() {
        return "node " + id + " (" + replica.mode() + ", version "
                + replica.tree().version() + ")";
    }

    Moment now() {
        var now = group.now();
        return new Moment(now.nanos(), now.seconds() + clockErrorSeconds);
    }
}
