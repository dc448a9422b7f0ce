package org.quorate.simulator.node;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import org.quorate.clusterfs.replica.RingVotes;
import org.quorate.quorum.votes.DeviceVote;
import org.quorate.quorum.votes.VoteCount;
import org.quorate.quorum.votes.VoteEvent;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.invariant.Violation;
import org.quorate.simulator.world.Chance;
import org.quorate.simulator.world.Happening;
import org.quorate.simulator.world.NodeClock;
import org.quorate.simulator.world.World;
import org.quorate.totem.Ring;
import org.quorate.totem.RingEffect;
import org.quorate.totem.RingEvent;
import org.quorate.totem.RingEvent.FrameReceived;
import org.quorate.totem.RingTimer;
import org.quorate.totem.Sequel;
import org.quorate.totem.cpg.Cpg;
import org.quorate.totem.frame.Frame;
import org.quorate.totem.frame.Multicast;
import org.quorate.totem.frame.Relayed;
import org.quorate.totem.frame.RingId;
import org.quorate.totem.frame.Token;
import org.quorate.totem.quarantine.DeviceBacking;
import org.quorate.totem.quarantine.PacketLoss;
import org.quorate.totem.quarantine.Quarantined;
import org.quorate.totem.service.Cfg;
import org.quorate.totem.service.Changeover;
import org.quorate.totem.service.Cmap;
import org.quorate.totem.service.Executive;
import org.quorate.totem.service.QuorumBarrier;
import org.quorate.totem.service.Receipts;

/** A machine: it starts, dies and stands still. While it runs it does what {@code RingHost} does. */
public final class SimulatedNode implements Executive.Host {
    private static final RingTimer[] RING_TIMERS = RingTimer.values();

    /** As in {@code RingHost}. */
    private static final int MAX_QUEUED_PACKETS = 256;

    /** A socket's buffer: more is lost while nobody reads. */
    private static final int MAX_UNREAD = 2000;

    private static final int FIRST_PID = 1000;

    private final World world;
    private final int index;
    private final int id;
    private final NodeClock clock;
    private final Disk disk = new Disk();
    private final DiskLatency diskLatency = new DiskLatency();
    private final Chance chance;
    private final Deadlines deadlines = new Deadlines();
    private final Outgoing outgoing = new Outgoing();
    private final ArrayDeque<Unread> unread = new ArrayDeque<>();

    private Executive executive;
    private RingJournal journal = new RingJournal(this);
    private Cpg cpg;
    private Votes votes;
    private TreeProcess tree;
    private Messenger messenger;
    private Receipts receipts = new Receipts();
    private NodeObserver observer = NodeObserver.NONE;
    private int life;
    private boolean alive;
    private boolean paused;
    private long pausedUntil;
    private boolean hearsForged;
    private boolean dead;
    private int effectsToLive = -1;
    private long wakeAt = Deadlines.NEVER;
    private RingId ring = RingId.NONE;
    private List<Integer> members = List.of();
    private boolean operational;
    private int rings;
    private long installedAt;
    private long effects;
    private List<Quarantined> quarantined = List.of();

    private record Unread(FrameReceived event, boolean forged) {}

    /** A machine that is off, with an empty disk. */
    public SimulatedNode(World world, int index, int id) {
        this.world = world;
        this.index = index;
        this.id = id;
        this.chance = world.chance(100 + index);
        this.clock = new NodeClock(chance.between(-1_000_000_000_000_000L, 1_000_000_000_000_000L));
        this.executive = new Executive(world.setting().ring(id), this);
        this.cpg = new Cpg(id, executive::send);
        this.votes = new Votes(this, true);
        this.tree = new TreeProcess(this);
        this.messenger = new Messenger(this);
    }

    // ---- life

    /** Turns it on after a delay, unless it runs. */
    public void startLater(long delayNanos) {
        if (!alive) {
            armIn(Slot.START, delayNanos);
            schedule();
        }
    }

    /** Starts the stopped process. It has read its store when this returns, but is in no ring yet. */
    public void startNow() {
        start();
        afterwards();
    }

    /** Adds a service that observes the running process until it ends. */
    public void observe(NodeObserver service) {
        observer = service;
    }

    private void start() {
        life++;
        alive = true;
        dead = false;
        paused = false;
        effectsToLive = -1;
        deadlines.clear();
        outgoing.clear();
        unread.clear();
        ring = RingId.NONE;
        members = List.of();
        operational = false;
        world.note(() -> this + " starts; last ring sequence " + disk.ringSequence());
        executive = new Executive(world.setting().ring(id), this);
        executive.ring().useHeartbeats(world.setting().heartbeats());
        cpg = new Cpg(id, executive::send);
        world.judge().started(this);
        tree = new TreeProcess(this);
        votes = new Votes(this, tree.load());
        receipts = new Receipts();
        executive.add(new Cmap(executive, () -> OptionalLong.of(1), this::outdated));
        var administrator = new Administrator(this);
        executive.add(new Cfg(id, administrator, new Changeover(id, executive.ring()::isAmongItsOwn, administrator)));
        executive.add(cpg);
        executive.add(new QuorumBarrier());
        executive.add(votes);
        messenger = new Messenger(this);
        votes.on(new VoteEvent.Attached());
        quarantined = List.of();
        journal = new RingJournal(this);
        on(new RingEvent.Started(journal.open()));
        messenger.start();
        tree.start();
    }

    private void outdated() {
        if (world.judge().hasLiars()) {
            dead = true;
            return;
        }
        throw world.judge().violated(Invariant.I12, this + " rejected its configuration as outdated");
    }

    /** Its process ends without a word, now. What is on disk stays. */
    public void crash() {
        if (alive) {
            world.note(() -> this + " goes down");
            alive = false;
            life++;
            paused = false;
            pausedUntil = 0;
            diskLatency.cancelAll();
            observer = NodeObserver.NONE;
            tree.died();
            deadlines.clear();
            unread.clear();
            outgoing.clear();
            world.judge().died(this);
        }
    }

    /** It dies as soon as it has done with what happens now. */
    void die() {
        dead = true;
    }

    /** It dies after so many more effects that its ring asks for: in the middle of what it does. */
    public void crashAfter(int effects) {
        effectsToLive = effects;
    }

    /** Does what {@code pvecm expected} does. */
    public void expectVotes(int expected) {
        votes.on(new VoteEvent.ExpectVotesRequested(expected));
        afterRequest();
    }

    /** Asks the process of a member to exit. */
    public void expel(int member, String reason) {
        executive.send(Cfg.kill(member, reason));
        afterRequest();
    }

    /** Passes on the decision of the quorum device about the present ring. */
    public void deviceVotes(DeviceVote vote) {
        if (alive) {
            votes.on(new VoteEvent.DeviceSaid(vote));
            afterRequest();
        }
    }

    /** It says goodbye and ends. */
    public void leave() {
        if (alive && !isPaused()) {
            votes.on(new VoteEvent.Detaching());
            on(new RingEvent.Stopping());
            journal.close();
            crash();
        }
    }

    /** It does nothing for a while. What arrives waits in its socket. */
    public void pause(long nanos) {
        if (alive) {
            world.note(() -> this + " stalls for " + nanos / 1_000_000 + " ms");
            paused = true;
            pausedUntil = Math.max(pausedUntil, world.now() + nanos);
            world.at(pausedUntil, Happening.Kind.WAKE, index, life, 0, this);
        }
    }

    /** It goes on at once. */
    public void endPause() {
        if (alive && isPaused()) {
            pausedUntil = world.now();
            world.at(pausedUntil, Happening.Kind.WAKE, index, life, 0, this);
        }
    }

    private boolean isPaused() {
        return alive && journal.isBlocking() || paused && world.now() < pausedUntil;
    }

    /** Returns for how many more nanoseconds the whole process is paused. */
    public long remainingPause() {
        return Math.max(0, pausedUntil - world.now());
    }

    // ---- what happens

    /** A frame arrives. */
    public void arrived(Happening due) {
        if (!alive) {
            world.network().refuse(this, due.from());
            return;
        }
        if (due.life() != life) {
            return;
        }
        if (due.what() instanceof RingEvent.Refused refused && !isPaused()) {
            on(refused);
            afterwards();
        }
        if (!(due.what() instanceof FrameReceived event)) {
            return;
        }
        if (isPaused()) {
            if (unread.size() < MAX_UNREAD) {
                unread.add(new Unread(event, due.isForged()));
            }
            return;
        }
        receive(event, due.isForged());
        afterwards();
    }

    /** A frame that nobody of the cluster has sent arrives, now. */
    public void hear(Frame frame) {
        if (alive && !isPaused()) {
            receive(new FrameReceived(frame), true);
            afterwards();
        }
    }

    /** Something is due. */
    public void wake(Happening due) {
        boolean endOfPause = due.what() != null;
        if (!endOfPause) {
            if (due.at() != wakeAt) {
                return; // it was put forward since
            }
            wakeAt = Deadlines.NEVER;
        }
        if (endOfPause && due.life() != life || isPaused()) {
            return;
        }
        if (paused) {
            paused = false;
            read(unread.size() / 2); // a host has several sockets, and looks at its timers in between
            expire();
            read(unread.size());
        }
        expire();
        afterwards();
    }

    private void read(int most) {
        for (int i = 0; i < most && !unread.isEmpty() && !dead && !journal.isBlocking(); i++) {
            var next = unread.remove();
            receive(next.event, next.forged);
        }
    }

    private void receive(FrameReceived event, boolean forged) {
        if (forged) {
            world.judge().beforeForged(this, event.frame());
        }
        if (event.frame() instanceof Token
                || event.frame() instanceof Relayed relayed && relayed.frame() instanceof Token) {
            takeOutgoing();
        }
        hearsForged = forged;
        on(event);
        hearsForged = false;
        if (executive.isSynchronised() && executive.ring().phase() == Ring.Phase.OPERATIONAL) {
            receipts.heldByAll(executive.ring().heldByAll());
        }
        if (forged) {
            world.judge().afterForged(this, event.frame());
        }
    }

    private void expire() {
        deadlines.expire(now(), this::expired);
    }

    private boolean expired(int slot) {
        if (slot < RING_TIMERS.length) {
            on(new RingEvent.TimerExpired(RING_TIMERS[slot]));
            return alive;
        }
        if (Slot.isOfDisk(slot) && diskLatency.delays(slot, world.now())) {
            armIn(slot, DiskLatency.POLL_NANOS);
            return alive;
        }
        try {
            switch (slot) {
                case Slot.START -> start();
                case Slot.RESERVE -> journal.reserved();
                case Slot.VOTE_WINDOW -> votes.on(new VoteEvent.WindowExpired());
                default -> tree.expired(slot);
            }
            observer.applied();
            return alive;
        } catch (RuntimeException | AssertionError e) {
            throw defect(e);
        }
    }

    /** An event of the ring. */
    private void on(RingEvent event) {
        try {
            executive.on(event, now());
        } catch (RuntimeException | AssertionError e) {
            throw defect(e);
        }
    }

    private Violation defect(Throwable e) {
        if (e instanceof Violation violation) {
            return violation;
        }
        var where = e.getStackTrace().length == 0 ? "" : " in " + e.getStackTrace()[0];
        return world.judge().violated(Invariant.DEFECT, this + " threw " + e + where);
    }

    private void afterwards() {
        if (dead) {
            dead = false;
            crash();
        }
        if (alive) {
            takeOutgoing();
        }
        schedule();
    }

    /** Puts the next deadline on the agenda, unless an earlier look is there already. */
    private void schedule() {
        long least = deadlines.next();
        if (least != Deadlines.NEVER) {
            long at = Math.max(clock.world(least), world.now());
            if (at < wakeAt) {
                wakeAt = at;
                world.at(at, Happening.Kind.WAKE, index, 0, 0, null);
            }
        }
    }

    // ---- messages

    /** As {@code LocalProcess.send}. Answers false if there is no room. */
    boolean submit(List<ByteBuffer> pieces, Sequel sequel) {
        return outgoing.add(pieces, sequel);
    }

    void sendUnordered(List<Integer> nodes, ByteBuffer message) {
        executive.sendUnordered(nodes, message, now());
    }

    void stateTransferred() {
        executive.stateTransferred(now());
    }

    /** Where the message is that is being delivered. */
    long place() {
        return receipts.place();
    }

    /** Runs the task when all members have received all up to that place. */
    void awaitHolders(long place, Runnable task) {
        if (receipts.await(place, task)) {
            on(new RingEvent.AwaitedUpTo((int) place));
        }
    }

    private void takeOutgoing() {
        outgoing.give(() -> executive.isSynchronised() && executive.ring().queued() < MAX_QUEUED_PACKETS, this::on);
    }

    /** What was asked for is carried out as far as it can be now. */
    public void afterRequest() {
        if (!isPaused()) {
            afterwards();
        }
    }

    // ---- timers

    void armIn(int slot, long delayNanos) {
        deadlines.arm(slot, now() + delayNanos);
    }

    void disarm(int slot) {
        deadlines.disarm(slot);
        diskLatency.cancel(slot);
    }

    boolean isArmed(int slot) {
        return deadlines.isArmed(slot);
    }

    // ---- what the ring asks for

    @Override
    public void perform(RingEffect effect) {
        if (dead || journal.defers(effect)) {
            return;
        }
        effects++;
        if (effectsToLive >= 0 && effectsToLive-- == 0) {
            dead = true;
            return;
        }
        switch (effect) {
            case RingEffect.Broadcast(var frame) -> world.network().broadcast(this, frame);
            case RingEffect.Send(var to, var frame) -> world.network().send(this, to, frame);
            case RingEffect.Arm(var timer, var deadline) -> deadlines.arm(timer.ordinal(), deadline);
            case RingEffect.Disarm(var timer) -> deadlines.disarm(timer.ordinal());
            case RingEffect.Persist(var sequence) -> journal.use(sequence);
            case RingEffect.DiscardReceived() -> unread.clear();
            case RingEffect.PhaseChanged(var from, var to, var why) -> {
                operational = to == Ring.Phase.OPERATIONAL;
                world.note(() -> this + " " + from + " -> " + to + ": " + why);
                world.nemesis().phaseChanged(this, to);
            }
            case RingEffect.WaysChanged(var ways) ->
                world.note(() -> this + (ways.isEmpty() ? " reaches all nodes directly" : " uses relays: " + ways));
            case RingEffect.Deliver _,
                    RingEffect.DeliverAhead _,
                    RingEffect.InstallTransitional _,
                    RingEffect.InstallRegular _ -> throw new AssertionError("the executive must handle " + effect);
        }
    }

    @Override
    public void reserve(long sequence) {
        journal.reserve(sequence);
    }

    @Override
    public boolean hasQuorum(Collection<Integer> nodes) {
        return votes.isMajority(nodes) && (!operational || !executive.isSynchronised() || isQuorate());
    }

    @Override
    public DeviceBacking deviceBacking(Collection<Integer> nodes) {
        return votes.deviceBacking(nodes);
    }

    @Override
    public void stalledBy(List<PacketLoss> losses) {
        world.note(() -> this + " knows the losses " + losses);
    }

    @Override
    public void quarantined(List<Quarantined> nodes) {
        quarantined = nodes;
        world.note(() -> this + " knows the quarantines " + nodes);
    }

    @Override
    public void received(Frame frame) {
        if (frame instanceof Token token && !hearsForged) {
            world.judge().tokenComes(this, token);
        }
    }

    @Override
    public void delivering(int seq) {
        receipts.delivering(seq);
    }

    @Override
    public void delivered(Multicast multicast) {
        world.judge().delivered(this, multicast);
    }

    @Override
    public void transitional(RingId next, List<Integer> together) {
        world.judge().transitional(this, next, together);
    }

    @Override
    public void installed(RingId next, List<Integer> newMembers) {
        receipts.newRing();
        rings++;
        installedAt = world.now();
        ring = next;
        members = newMembers;
        world.trace().add(next.sequence(), (long) id << 32 | next.representative());
        world.note(() -> this + " installs ring " + next + " " + newMembers);
        world.judge().installed(this, next, newMembers);
    }

    @Override
    public void synchronised() {
        receipts.synchronised();
        world.note(() -> this + " is synchronized");
        world.judge().synchronised(this);
    }

    // ---- what others see

    /** The id, unsigned. */
    public int id() {
        return id;
    }

    /** Its place among the nodes. */
    public int index() {
        return index;
    }

    /** Counts starts and ends. */
    public int life() {
        return life;
    }

    /** Whether its process is there. */
    public boolean isAlive() {
        return alive;
    }

    /** Whether it runs, and does not stand still. */
    public boolean runs() {
        return alive && !isPaused();
    }

    /** Whether it forms the ring anew with the next event, whatever that is. */
    public boolean isStuck() {
        return executive.isStuck(now());
    }

    /** What it has of the ring. */
    public Executive executive() {
        return executive;
    }

    /** Whether the ring is operational; the phase itself is asked of the executive. */
    public boolean isOperational() {
        return operational;
    }

    /** The ring installed last. */
    public RingId ring() {
        return ring;
    }

    /** Its members. */
    public List<Integer> members() {
        return members;
    }

    /** Returns the nodes that this one knows to be quarantined. */
    public List<Quarantined> quarantined() {
        return alive ? quarantined : List.of();
    }

    /** Rings installed since the beginning of the world. */
    public int rings() {
        return rings;
    }

    /** When it came into its ring. */
    public long installedAt() {
        return installedAt;
    }

    /** Effects of its ring, since the beginning of the world. */
    public long effects() {
        return effects;
    }

    /** Its disk. */
    public Disk disk() {
        return disk;
    }

    /** Returns the latency of its disk. */
    public DiskLatency diskLatency() {
        return diskLatency;
    }

    /** Its clocks. */
    public NodeClock clock() {
        return clock;
    }

    /** The count of votes. */
    public VoteCount count() {
        return votes.count();
    }

    void beginToVote() {
        votes.begin();
    }

    void abstain() {
        votes.abstain();
    }

    RingVotes ringVotes() {
        return votes.forTree();
    }

    /** Whether it believes that its partition may act. */
    public boolean isQuorate() {
        return alive && votes.count().quorate();
    }

    /** Its replica of the tree. */
    public TreeProcess tree() {
        return tree;
    }

    /** Its process in the group of messages. */
    public Messenger messenger() {
        return messenger;
    }

    /** The world it is in. */
    public World world() {
        return world;
    }

    NodeObserver observer() {
        return observer;
    }

    Cpg cpg() {
        return cpg;
    }

    Chance chance() {
        return chance;
    }

    int pid() {
        return FIRST_PID + life;
    }

    long now() {
        return clock.nanos(world.now());
    }

    int seconds() {
        return clock.seconds(world.now());
    }

    @Override
    public String toString() {
        return "n" + (index + 1);
    }
}
