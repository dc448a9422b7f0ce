package org.quorate.group.host;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginOrigin;
import org.quorate.group.host.Counters.Counter;
import org.quorate.group.identity.CloneGuard.Verdict;
import org.quorate.ring.AuthenticationFailures;
import org.quorate.ring.LinkStatus;
import org.quorate.ring.RingPhase;
import org.quorate.ring.RingStatus;
import org.quorate.ring.TransportUse;
import org.quorate.spi.engine.ServiceEngine;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.transport.Transport;
import org.quorate.threads.Supervised;
import org.quorate.totem.Ring;
import org.quorate.totem.RingEffect;
import org.quorate.totem.RingEvent;
import org.quorate.totem.RingTimer;
import org.quorate.totem.cpg.Cpg;
import org.quorate.totem.frame.CommitToken;
import org.quorate.totem.frame.Frame;
import org.quorate.totem.frame.Heartbeat;
import org.quorate.totem.frame.HoldCancel;
import org.quorate.totem.frame.Join;
import org.quorate.totem.frame.MergeDetect;
import org.quorate.totem.frame.Multicast;
import org.quorate.totem.frame.Relayed;
import org.quorate.totem.frame.Report;
import org.quorate.totem.frame.RingId;
import org.quorate.totem.frame.Token;
import org.quorate.totem.quarantine.DeviceBacking;
import org.quorate.totem.quarantine.PacketLoss;
import org.quorate.totem.quarantine.Quarantine;
import org.quorate.totem.quarantine.Quarantined;
import org.quorate.totem.service.Cfg;
import org.quorate.totem.service.Cmap;
import org.quorate.totem.service.Executive;
import org.quorate.totem.service.QuorumBarrier;
import org.quorate.totem.service.Receipts;

/**
 * The ring thread. It alone drives the core and turns its effects into I/O; other threads submit tasks to it.
 *
 * <p>A message that is sent wakes the thread only if the token is held: else the token is under way, and what waits is
 * taken when it comes.
 */
final class RingHost implements Executive.Host {
    private static final System.Logger LOG = System.getLogger(RingHost.class.getName());

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Between two goodbyes of the node: the others have dealt with the token of that moment, and no new ring is there yet. */
    private static final Duration ONCE_MORE = Duration.ofMillis(2);

    private final int self;
    private final RingIdJournal journal;
    private final Consumer<String> fatal;
    private final Executive executive;
    private final Cpg cpg;
    private final RingClients clients;
    private final Cmap cmap;
    private final Timers timers = new Timers();
    private final Counters counters = new Counters();
    private final RingMetrics metrics = new RingMetrics();
    private final Outgoing outgoing = new Outgoing();
    private final QuarantineState quarantine = new QuarantineState();
    private final Receipts receipts = new Receipts();
    private final RelayLog relayLog = new RelayLog(this::schedule, this::log);
    private final DetectionLog detectionLog = new DetectionLog(this::log);
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Queue<Frame> toSelf = new ArrayDeque<>();
    private final PendingWakeups wakeups = new PendingWakeups();
    private final Departures departures = new Departures();
    private final Intake intake;
    private final Reception reception;
    private final Transports transports;
    private final SessionOpener opener;
    private final Duration pluginTimeout;
    private final Wire wire;
    private final Engines engines;
    private final LiveSettings live;
    private final Replacement replacement;
    private final Thread thread;

    private volatile boolean wakeForMessages = true;
    private volatile boolean asleep;
    private volatile boolean running = true;
    private volatile RingPhase phase = RingPhase.GATHER;
    private volatile org.quorate.ring.RingId installed = org.quorate.ring.RingId.NONE;
    private volatile List<Integer> members = List.of();
    private volatile LongConsumer whenOutdated = _ -> {};
    private boolean started;
    private boolean retryScheduled;
    private Verdict verdict = Verdict.ADMITTED;

    RingHost(
            NodeSettings settings,
            RingIdJournal journal,
            Supplier<OptionalLong> configVersion,
            Consumer<String> fatal,
            Runnable reload,
            Transports transports,
            RemovedNodes removed) {
        this.self = settings.nodeId();
        this.reception = new Reception(this, counters, removed, settings);
        this.opener = new SessionOpener(transport -> execute(() -> failed(transport)), fatal);
        this.wire = new Wire(settings.links(), reception, opener, this::transportChanging);
        this.transports = transports;
        this.pluginTimeout = SessionOpener.pluginTimeout(settings.links());
        this.journal = journal;
        this.fatal = fatal;
        this.executive = new Executive(settings.ring(), this);
        executive.ring().useHeartbeats(settings.heartbeats());
        relayLog.useTokenTimeout(settings.ring().tokenNanos());
        this.engines = new Engines(this, executive);
        this.cpg = new Cpg(self, executive::send);
        this.clients = new RingClients(this, cpg);
        this.live = new LiveSettings(this, wire, settings, transports);
        this.replacement = new Replacement(this, wire, live::isUnderWay);
        this.cmap = new Cmap(executive, configVersion, this::outdated);
        executive.add(cmap);
        executive.add(new Cfg(self, new CfgRequests(fatal, reload), live.changeover()));
        executive.add(cpg);
        executive.add(new QuorumBarrier());
        // Not in real time: it would spin for threads of the JVM that it keeps from running
        // (docs/design/ring-thread.md).
        this.thread = Thread.ofPlatform()
                .name("quorate-ring")
                .priority(Thread.MAX_PRIORITY)
                .unstarted(Supervised.vital(this::run));
        this.intake = new Intake(outgoing, executive, counters);
    }

    void start() {
        thread.start();
    }

    // ---- from any thread

    int nodeId() {
        return self;
    }

    RingPhase phase() {
        return phase;
    }

    /** Puts a message into the queue; answers false if there was no room in time. */
    boolean submit(Outgoing.Message message, Duration deadline) throws InterruptedException {
        boolean drives = Thread.currentThread() == thread; // no other thread would drain the queue
        if (!outgoing.offer(message, drives ? Duration.ZERO : deadline)) {
            return false;
        }
        if (wakeForMessages) {
            wake();
        }
        return true;
    }

    /** As {@link org.quorate.group.ProcessGroup#whenSent}. */
    void whenSent(Runnable task) {
        departures.await(task);
    }

    void execute(Runnable task) {
        tasks.add(task);
        wake();
    }

    /** Runs a task on the ring thread and waits for it; for a bounded time, as the thread may have ended. */
    void await(Runnable task) {
        if (Thread.currentThread() == thread) {
            task.run();
            return;
        }
        var done = new CountDownLatch(1);
        execute(() -> {
            task.run();
            done.countDown();
        });
        await(done);
    }

    private void await(CountDownLatch done) {
        try {
            if (running && !done.await(5, TimeUnit.SECONDS) && running) {
                LOG.log(Level.WARNING, "ring: a task did not run within 5 s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void wake() {
        if (asleep) {
            wire.wakeup();
            LockSupport.unpark(thread);
        }
    }

    RingStatus status() {
        return new RingStatus(self, installed, members, phase, wire.openName(), links(), counters.snapshot());
    }

    QuarantineState quarantine() {
        return quarantine;
    }

    void collect(MetricSink sink) {
        metrics.collect(sink, outgoing, System.nanoTime());
    }

    /** A member is reached, also where the transport does not supervise its links. */
    List<LinkStatus> links() {
        return wire.links().stream()
                .map(link -> link.quality().isEmpty() && link.nodeId() != self && members.contains(link.nodeId())
                        ? new LinkStatus(link.link(), link.nodeId(), link.address(), true)
                        : link)
                .toList();
    }

    List<AuthenticationFailures> authenticationFailures() {
        return wire.authenticationFailures();
    }

    Map<Integer, String> linkProblems() {
        return wire.linkProblems();
    }

    /** As {@link org.quorate.ring.ClusterReload#hasCorosyncMembers}. */
    boolean hasCorosyncMembers() {
        return ask(this::isMixed);
    }

    /** As {@link org.quorate.ring.ClusterReload#mustAwaitReload}. */
    boolean mustAwaitReload(long version) {
        return ask(() -> isMixed() && Long.compareUnsigned(cmap.highestVersion(), version) < 0);
    }

    private boolean isMixed() {
        return members.size() > 1 && !isAmongItsOwn();
    }

    /** Evaluates a condition on the ring thread; returns true if that thread does not respond. */
    private boolean ask(BooleanSupplier condition) {
        var result = new AtomicBoolean(true);
        await(() -> result.set(condition.getAsBoolean()));
        return result.get();
    }

    /** Runs the task when all members have received all up to that place: at once on this thread, or later on the ring thread. */
    void awaitHolders(long place, Runnable task) {
        if (receipts.await(place, task) && wakeForMessages) {
            execute(() -> event(new RingEvent.AwaitedUpTo((int) place)));
        }
    }

    /** Of the message that is being delivered; on the ring thread. */
    long place() {
        return receipts.place();
    }

    void join(LocalProcess process) {
        outgoing.add(new Outgoing.GroupChange(
                () -> cpg.join(process.wireName(), process.self().pid(), process)));
        wake();
        process.start();
    }

    void leave(LocalProcess process) {
        queueLeave(process);
        await(intake::takeAll);
    }

    RingClients clients() {
        return clients;
    }

    /** Runs a task on the ring thread, after the core has taken all queued messages. */
    void afterQueuedMessages(Runnable task) {
        execute(() -> {
            intake.takeAll();
            task.run();
        });
    }

    void forget(LocalProcess process) {
        queueLeave(process);
        tasks.add(intake::takeAll);
    }

    private void queueLeave(LocalProcess process) {
        outgoing.add(new Outgoing.GroupChange(
                () -> cpg.leave(process.wireName(), process.self().pid())));
    }

    /** Goes over to other settings, together with the other members where that is needed; returns at once. */
    void use(NodeSettings settings) {
        execute(() -> live.use(settings));
    }

    /** Uses another transport from now on, or none; returns when the one before is closed. */
    void use(@Nullable Transport next, String name) {
        await(() -> {
            replacement.use(next, name);
            openTransport();
        });
    }

    /** Another transport of the same name is preferred to the one in use, which is still there; returns at once. */
    void replace(Transport preferred) {
        execute(() -> replacement.by(preferred));
    }

    /** Returns the state of a transport once all earlier requests have been applied. */
    TransportUse useOf(Transport transport) {
        var use = new CompletableFuture<TransportUse>();
        execute(() -> use.complete(replacement.useOf(transport)));
        var unknown = new TransportUse(TransportUse.State.ON_TRIAL, "the ring does not respond");
        return use.completeOnTimeout(unknown, 5, TimeUnit.SECONDS).join();
    }

    /** A transport goes; returns when no session of it is open. */
    void forget(Transport transport) {
        await(() -> {
            live.lost(transport);
            replacement.lost(transport);
            opener.forget(transport);
        });
    }

    /** As {@link org.quorate.ring.RingControl#checkTransport}. */
    Optional<String> check(Transport transport, String name) {
        var problem = new CompletableFuture<Optional<String>>();
        execute(() -> problem.complete(tryBeside(transport, name)));
        return problem.completeOnTimeout(Optional.of("the ring does not respond; try again"), 15, TimeUnit.SECONDS)
                .join();
    }

    /** As {@link org.quorate.ring.RingControl#pendingChange}. */
    Optional<String> pendingChange() {
        var pending = new CompletableFuture<Optional<String>>();
        execute(() -> pending.complete(live.pending()));
        return pending.completeOnTimeout(Optional.of("the ring does not respond"), 5, TimeUnit.SECONDS)
                .join();
    }

    private Optional<String> tryBeside(Transport transport, String name) {
        if (wire.isOpen() && isSynchronised() && isMixed()) {
            return Optional.of(
                    "a member runs corosync, which cannot change its transport at run time; edit corosync.conf and restart all nodes");
        }
        try {
            wire.tryBeside(transport, name);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(
                    "it cannot be opened alongside " + wire.name() + ": " + e.getMessage()
                            + "\na transport with its own sockets needs its own port; otherwise edit corosync.conf and restart all nodes");
        }
    }

    void attach(ServiceEngine engine) {
        if (!PluginOrigin.of(engine).builtIn()) {
            attachPlugin(engine);
            return;
        }
        await(() -> {
            if (verdict == Verdict.STOOD_DOWN) {
                return;
            }
            engines.attach(engine);
            openTransport();
            reform();
        });
    }

    private void attachPlugin(ServiceEngine engine) {
        try {
            int id = PluginCalls.call(engine, "ServiceEngine.serviceId", pluginTimeout, engine::serviceId);
            await(() -> {
                if (engines.attachPlugin(engine, id, pluginTimeout)) {
                    reform();
                }
            });
        } catch (PluginFaultException _) {
            // recorded; the ring continues without the engine
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Lets the engine say goodbye in the ring it is in, and forms the next ring without it. */
    void detach(ServiceEngine engine) {
        var said = new CountDownLatch(1);
        await(() -> engines.detach(engine, () -> {
            reform();
            said.countDown();
        }));
        if (Thread.currentThread() != thread) {
            await(said);
        }
    }

    /** Says goodbye, for the engines and for the node, and ends the thread. */
    void stop() {
        var said = new CountDownLatch(1);
        await(() -> engines.detachAll(said::countDown));
        await(said);
        await(this::leaveRing);
        try {
            thread.join(Duration.ofSeconds(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Follows the decision whether this machine may be the node. Without a call, it may. Returns at once. */
    void follow(Verdict next) {
        execute(() -> {
            verdict = next;
            if (next == Verdict.STOOD_DOWN) {
                wire.close(); // first, because the members would take a leave for that of the other machine
                engines.detachAll(() -> {}); // without a tally, not even 'pvecm expected' leads to quorum
            }
            openTransport();
        });
    }

    /** Sets what follows when this node has left a ring with a higher {@code config_version}, which the action receives. */
    void whenOutdated(LongConsumer action) {
        whenOutdated = action;
    }

    /** Leaves at once: a shutdown can take seconds, in which the members would start to count this node's vote. */
    private void outdated() {
        execute(() -> {
            leaveRing();
            whenOutdated.accept(cmap.highestVersion());
        });
    }

    private void leaveRing() {
        if (started && running) {
            sayGoodbye();
            LockSupport.parkNanos(ONCE_MORE.toNanos());
            sayGoodbye();
        }
        wire.close();
        running = false;
    }

    /** A node of corosync discards it if it comes together with the token. */
    private void sayGoodbye() {
        event(new RingEvent.Stopping());
        wire.flush();
    }

    void sendUnordered(List<Integer> nodes, ByteBuffer message) {
        execute(() -> executive.sendUnordered(nodes, message, System.nanoTime()));
    }

    void stateTransferred() {
        execute(() -> executive.stateTransferred(System.nanoTime()));
    }

    // ---- on the ring thread

    boolean isSynchronised() {
        return executive.isSynchronised();
    }

    /** Whether there has been a transport, and so a ring. */
    boolean isStarted() {
        return started;
    }

    /** Here or elsewhere: then it does not come by for a message that waits. */
    private boolean tokenMayRest() {
        return executive.ring().held();
    }

    boolean isAmongItsOwn() {
        return executive.ring().isAmongItsOwn();
    }

    List<Integer> members() {
        return members;
    }

    /** Closes the session in use and opens this one, of the same transport. */
    void useNow(Transport next) {
        wire.use(next);
        openTransport();
    }

    void settled(NodeSettings settings) {
        reception.settled(settings);
        if (started) {
            cmap.announce();
        }
    }

    void send(ByteBuffer message) {
        executive.send(message);
    }

    void schedule(Duration delay, Runnable task) {
        timers.schedule(System.nanoTime() + delay.toNanos(), task);
    }

    void signalLater(PendingWakeups.Target process) {
        wakeups.add(process);
    }

    private void run() {
        try {
            while (running) {
                turn();
            }
        } catch (RuntimeException | Error e) {
            LOG.log(Level.ERROR, "ring: stopped by an internal error: " + e, e);
            fatal.accept("ring: stopped by an internal error (" + e + "); see the log and report the error");
        } finally {
            running = false;
            wire.close();
            departures.keptBack(false);
            departures.runDue();
            runTasks(); // whoever waits for one is let go
        }
    }

    private void runTasks() {
        for (var task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }

    private void turn() {
        runTasks();
        for (int waiting = toSelf.size(); waiting > 0; waiting--) {
            handle(toSelf.remove());
        }
        intake.take();
        flush();
        sleep();
        timers.expire(System.nanoTime(), this::expired);
        flush();
    }

    private void expired(RingTimer timer) {
        event(new RingEvent.TimerExpired(timer));
        if (timer == RingTimer.PAUSE) {
            var detection = executive.ring().detection();
            counters.detection(detection);
            metrics.detection(detection);
            detectionLog.update(detection, System.nanoTime());
        }
    }

    private void flush() {
        departures.keptBack(executive.ring().keepsBack());
        if (tokenMayRest()) {
            wakeups.signal(); // before the others take the processors: an idle ring has time
        }
        wire.flush();
        departures.runDue();
        wakeups.signal();
    }

    private void sleep() {
        // Published before the queues are looked at: who adds after the look sees it, and wakes this thread.
        wakeForMessages = tokenMayRest() || !executive.isSynchronised();
        asleep = true;
        boolean busy = !running || !tasks.isEmpty() || !toSelf.isEmpty() || (wakeForMessages && intake.isDue());
        long timeout = busy ? 0 : timers.untilNext(System.nanoTime());
        if (!wire.receive(timeout) && timeout > 0) {
            LockSupport.parkNanos(this, timeout);
        }
        asleep = false;
        reception.finishDiscarding(wire);
    }

    void event(RingEvent event) {
        executive.on(event, System.nanoTime());
    }

    void reconfigureRing(NodeSettings next) {
        executive.ring().useHeartbeats(next.heartbeats());
        relayLog.useTokenTimeout(next.ring().tokenNanos());
        event(new RingEvent.Reconfigured(next.ring()));
    }

    void resizePackets(NodeSettings next) {
        executive.ring().resizePackets(next.ring().areaBytes());
    }

    private void transportChanging() {
        executive.transportChanging(System.nanoTime());
    }

    private void reform() {
        if (started) {
            event(new RingEvent.Reform());
        }
    }

    private void openTransport() {
        try {
            if (!running || verdict != Verdict.ADMITTED || !wire.open()) {
                return;
            }
        } catch (IOException _) {
            retryTransport();
            return;
        }
        if (!started) {
            started = true;
            try {
                long stored = journal.read();
                long reserved = Quarantine.firstReservation(stored);
                journal.write(reserved); // no other node waits for this one yet
                executive.reserved(reserved, System.nanoTime());
                event(new RingEvent.Started(stored));
            } catch (IOException e) {
                cannotPersist(e);
            }
        }
    }

    private void retryTransport() {
        if (!retryScheduled) {
            retryScheduled = true;
            timers.schedule(System.nanoTime() + RETRY_NANOS, () -> {
                retryScheduled = false;
                openTransport();
            });
        }
    }

    /** Replaces the failed session of a plugin with one of another provider, or else opens it again later. */
    private void failed(Transport transport) {
        transports.failed(transport);
        wire.closeFailed();
        if (wire.uses(transport) && wire.isOpen()) {
            return; // the fault was in a second session
        }
        replacement.lost(transport);
        if (wire.uses(transport)) {
            var other = transports.find(wire.name()).filter(found -> !wire.uses(found));
            if (other.isPresent()) {
                LOG.log(Level.WARNING, "transport {0}: falling back to {1}", wire.name(), PluginOrigin.of(other.get()));
                useNow(other.get());
            } else {
                retryTransport();
            }
        }
    }

    private void cannotPersist(IOException e) {
        fatal.accept("ring: cannot use " + journal + " (" + e.getMessage() + "); make the directory writable");
    }

    // ---- what the transport brings

    void handle(Frame frame) {
        counters.count(
                switch (frame) {
                    case Token _ -> Counter.TOKENS;
                    case Multicast packet -> packet.isUnicast() ? Counter.REPORTS : Counter.MULTICASTS;
                    case Join _ -> Counter.JOINS;
                    case CommitToken _ -> Counter.COMMIT_TOKENS;
                    case MergeDetect _ -> Counter.MERGE_DETECTS;
                    case HoldCancel _ -> Counter.HOLD_CANCELS;
                    case Report _ -> Heartbeat.of(frame) == null ? Counter.REPORTS : Counter.HEARTBEATS;
                    case Relayed _ -> Counter.RELAYED;
                });
        if ((frame instanceof Relayed relayed ? relayed.frame() : frame) instanceof Token token) {
            replacement.tokenReceived(token.tokenSeq());
            intake.take();
        }
        event(new RingEvent.FrameReceived(frame));
        long rotation = executive.ring().takeRotation();
        if (rotation >= 0) {
            counters.rotated(rotation);
            metrics.rotated(rotation);
        }
        counters.set(Counter.RETRANSMITS, executive.ring().retransmissions());
        if (executive.isSynchronised()
                && executive.ring().phase() == Ring.Phase.OPERATIONAL) { // a recovery has its own numbers
            receipts.heldByAll(executive.ring().heldByAll());
        }
    }

    // ---- what the core asks for

    @Override
    public void perform(RingEffect effect) {
        switch (effect) {
            case RingEffect.Broadcast(var frame) -> {
                if (wire.isOpen()) {
                    wire.broadcast(frame);
                    counters.count(Counter.SENT);
                }
            }
            case RingEffect.Send(var node, var frame) -> send(node, frame);
            case RingEffect.Arm(var timer, var deadline) -> timers.arm(timer, deadline);
            case RingEffect.Disarm(var timer) -> timers.disarm(timer);
            case RingEffect.Persist(var sequence) -> {
                try {
                    journal.use(sequence);
                } catch (IOException e) {
                    cannotPersist(e);
                }
            }
            case RingEffect.DiscardReceived() -> reception.discard();
            case RingEffect.PhaseChanged(var from, var to, var why) -> phaseChanged(from, to, why);
            case RingEffect.WaysChanged(var ways) -> relayLog.changed(ways);
            case RingEffect.Deliver _,
                    RingEffect.DeliverAhead _,
                    RingEffect.InstallTransitional _,
                    RingEffect.InstallRegular _ -> throw new AssertionError("the executive handles " + effect);
        }
    }

    private void send(int node, Frame frame) {
        if (node == self) {
            toSelf.add(frame);
            return;
        }
        if (wire.isOpen()) {
            wire.send(node, frame);
            counters.count(Counter.SENT);
        }
    }

    private void log(Level level, String what) {
        LOG.log(level, "ring {0}: {1}", executive.ring().ring(), what);
    }

    private void phaseChanged(Ring.Phase from, Ring.Phase to, String why) {
        phase = RingPhase.valueOf(to.name());
        if (to == Ring.Phase.GATHER) {
            counters.count(Counter.GATHERS);
            metrics.gathering(System.nanoTime());
            if (why.equals(Ring.TOKEN_LOST)) {
                counters.count(Counter.TOKENS_LOST);
            }
        }
        LOG.log(Level.INFO, "ring {0}: {1} -> {2}: {3}", executive.ring().ring(), from, to, why);
    }

    @Override
    public void reserve(long sequence) {
        journal.reserve(
                sequence, stored -> execute(() -> executive.reserved(stored, System.nanoTime())), this::cannotPersist);
    }

    @Override
    public boolean hasQuorum(Collection<Integer> nodes) {
        return quarantine.hasQuorum(nodes, phase == RingPhase.OPERATIONAL ? installed : null);
    }

    @Override
    public DeviceBacking deviceBacking(Collection<Integer> nodes) {
        return quarantine.deviceBacking(nodes, installed);
    }

    @Override
    public void stalledBy(List<PacketLoss> losses) {
        quarantine.stalledBy(losses);
    }

    @Override
    public void quarantined(List<Quarantined> nodes) {
        quarantine.changed(nodes);
    }

    @Override
    public void delivering(int seq) {
        receipts.delivering(seq);
    }

    @Override
    public void installed(RingId ring, List<Integer> newMembers) {
        receipts.newRing();
        installed = published(ring);
        members = List.copyOf(newMembers);
        counters.count(Counter.RINGS);
        metrics.installed(System.nanoTime());
        LOG.log(Level.INFO, "ring {0}: members {1}", ring, newMembers);
    }

    @Override
    public void transitional(RingId ring, List<Integer> staying) {
        clients.transitional(staying);
    }

    @Override
    public void synchronised() {
        receipts.synchronised();
        wakeups.signalClients(); // group changes precede the ring change
        clients.synchronised(installed, members);
        LOG.log(Level.INFO, "ring {0}: services synchronised", executive.ring().ring());
    }

    static org.quorate.ring.RingId published(RingId ring) {
        return new org.quorate.ring.RingId(ring.representative(), ring.sequence());
    }
}
