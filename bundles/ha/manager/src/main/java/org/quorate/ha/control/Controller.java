package org.quorate.ha.control;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.HaActivity;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.HaStatus;
import org.quorate.ha.manager.Assignment;
import org.quorate.ha.manager.Claim;
import org.quorate.ha.manager.Order;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Request;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/**
 * The HA logic of one process: follows the plan, and writes it while this node is the master.
 *
 * <p>The host calls {@link #poll} and {@link #announceExit} on one thread. The other methods may be called on any thread.
 */
public final class Controller {
    private static final long NO_RING = -1;
    private static final Duration MAX_REST = Duration.ofSeconds(10);

    private final Place self;
    private final HaStore store;
    private final Ports.Host host;
    private final Ports.Guests guests;
    private final Duration silence;
    private final Wanted wanted;
    private final Fences fences;
    private final Heartbeats heartbeats;
    private final Ownership ownership;
    private final StartRule rule;
    private final StartupFencing startup;
    private final Master master;
    private final LocalServices local;
    private final Optional<SelfFence> selfFence;
    private final StatusView view;
    private final Rest rest;

    private volatile StartGate gate = StartGate.OPEN;
    private volatile boolean takesPart;

    /** Why the watchdog that this node needs is unusable; empty if it is usable, or not needed. */
    private volatile String watchdogProblem = "";

    private volatile Optional<Departure> shutdown = Optional.empty();

    /** Whether the services are being stopped for other nodes to start them. */
    private volatile boolean departing;

    private volatile boolean departed;
    private volatile boolean exitAnnounced;

    /** The ring in which {@link #gate} found every absent node accounted for, while the quorum was not exclusive. */
    private volatile long accountedRing = NO_RING;

    // Of the polling thread.

    /** The ring in which this node has caught up with the others. */
    private long ring = NO_RING;

    private long enteredNanos;
    private long quorateNanos;

    /** When another partition could last have been quorate. */
    private long contestedNanos;

    /** After the announcement, any further status would be taken for the return of this node. */
    private boolean exiting;

    private boolean warnedNotExclusive;
    private boolean disarmed;

    /** Seconds after which nothing runs here when this node is cut off, as published. */
    private long end;

    /** Creates the logic of a process that has just started. */
    public Controller(Place self, Settings settings, Ports ports) {
        this.self = self;
        this.store = ports.store();
        this.host = ports.host();
        this.guests = ports.agents().guests();
        this.silence = settings.lease().silence();
        this.wanted = new Wanted(ports);
        this.fences = new Fences(ports);
        this.heartbeats = new Heartbeats(self.node(), ports);
        this.ownership = new Ownership(ports);
        this.rule = new StartRule(self.node(), ports, fences, settings);
        this.startup = new StartupFencing(self, ports, fences, rule);
        this.master = new Master(self.node(), ports, wanted, fences, ownership, heartbeats, settings);
        var services = new LocalServices(self, ports, settings.monitor(), heartbeats::progress);
        this.local = services;
        this.selfFence = ports.watchdog().map(device -> new SelfFence(device, settings.lease(), ports, services));
        this.view = new StatusView(self.node(), ports, wanted, master, fences, ownership, heartbeats);
        this.rest = new Rest(ports, Collections.min(List.of(settings.monitor(), MAX_REST)));
        this.quorateNanos = host.nanos();
        this.contestedNanos = quorateNanos;
    }

    /**
     * Does whatever is due. The host calls this after each change of the files, and once a second.
     *
     * @throws TreeException if a write was refused; the next poll tries again
     */
    public void poll() throws TreeException, InterruptedException {
        var partition = heartbeats.filter(host.partition());
        if (!partition.isExclusive()) {
            contestedNanos = host.nanos();
        }
        selfFence.ifPresent(SelfFence::inspect);
        noteWatchdog(partition);
        try {
            if (!partition.quorate()) {
                ring = NO_RING;
                accountedRing = NO_RING;
                gate = StartGate.OPEN;
                master.pause();
                if (hasOutlastedLease(host.nanos())) {
                    startup.expire(partition);
                }
                startup.noteProofs(partition);
                departed = stopsForShutdown(store.claims());
            } else if (!store.areUsed()) {
                startup.idle(partition);
                ownership.release();
            } else if (!exiting) {
                enter(partition);
                follow(partition);
            }
            rule.fence(partition, awaitedByServices(partition));
            heartbeats.send();
        } catch (TreeException e) {
            heartbeats.restartTimers();
            // The replica is being replaced or the quorum was just lost, so it may hold changes that no other node has.
            // After an I/O error it is stale, and may lack this node's own last write.
            if (e.error() == TreeError.EBUSY || e.error() == TreeError.EACCES || e.error() == TreeError.EIO) {
                ring = NO_RING;
            }
            throw e;
        }
    }

    /** Returns the nodes that this node fences by itself for a service that waits. The master may know more, and see no need. */
    private List<String> awaitedByServices(Partition partition) {
        if (gate.unaccounted().isEmpty()
                || !takesPart
                || exiting
                || departing
                || !ownership.problem().isEmpty()) {
            return List.of();
        }
        var waiting = store.plan().services().values().stream()
                .filter(Assignment::awaitsStart)
                .toList();
        boolean here = !store.master().equals(self.node())
                && waiting.stream().anyMatch(service -> service.node().equals(self.node()));
        return partition.nodes().stream()
                .filter(node -> gate.unseen().contains(node.name())
                        ? !waiting.isEmpty()
                        : here
                                && gate.unaccounted().contains(node.name())
                                && rule.about(node).mayBeAhead())
                .map(Partition.Node::name)
                .toList();
    }

    /** Catches up when the ring has changed or the lease is over, because others may have gone on without this node. */
    private void enter(Partition partition) throws TreeException, InterruptedException {
        long began = host.nanos();
        if (hasOutlastedLease(began)) {
            startup.reset();
        }
        startup.recount(partition);
        if (partition.ring() != ring) {
            startup.enter(partition);
            store.catchUp();
            renewLease(began, partition);
            takesPart = false;
            ring = partition.ring();
            enteredNanos = began;
        } else if (selfFence.filter(SelfFence::isOver).isPresent()) {
            store.catchUp();
            renewLease(began, partition);
        }
        quorateNanos = began;
    }

    private boolean hasOutlastedLease(long nanos) {
        return selfFence.isPresent() && nanos - quorateNanos >= silence.toNanos();
    }

    private void follow(Partition partition) throws TreeException, InterruptedException {
        var plan = store.plan();
        var claims = store.claims();
        wanted.read(Set.copyOf(partition.names()), claims);
        if (wanted.resources().isEmpty()
                && claims.isEmpty()
                && plan.services().isEmpty()
                && plan.disarm().isEmpty()) {
            ownership.release();
            if (selfFence.filter(SelfFence::mayRun).isEmpty() && !testsWatchdog()) {
                startup.idle(partition);
                wanted.saveRules();
                departed = shutdown.isPresent();
                return;
            }
        } else if (!ownership.check(partition)) {
            departed = stopsForShutdown(claims);
            return;
        }
        wanted.saveRules();
        startup.update(partition);
        long began = host.nanos();
        var inputs = restInputs(partition, plan, claims);
        if (rest.continues(inputs, began) && local.isQuiet()) {
            return;
        }
        rest.end();
        if (pass(partition, plan, claims)) {
            rest.passed(inputs, began);
        }
    }

    /** Returns null while this node is in any state but the ordinary one. */
    private Rest.@Nullable Inputs restInputs(Partition partition, Plan plan, Map<String, List<Claim>> claims) {
        boolean ordinary = takesPart
                && shutdown.isEmpty()
                && gate.hold().isEmpty()
                && gate.waiting().isEmpty()
                && watchdogProblem.isEmpty()
                && plan.disarm().isEmpty()
                && !wanted.areRulesPending()
                && selfFence
                        .filter(fence -> fence.isOver() || end != 0 && fence.isDue())
                        .isEmpty();
        return ordinary
                ? rest.read(
                        partition,
                        plan,
                        claims,
                        List.of(wanted.resources(), wanted.rules(), guests.types(), fences.unfencing(), gate))
                : null;
    }

    /** Performs this node's duties for all services, and those of the master. Returns false if it has ended early. */
    private boolean pass(Partition partition, Plan plan, Map<String, List<Claim>> claims)
            throws TreeException, InterruptedException {
        boolean responsible = local.track(wanted.resources().keySet(), claims);
        if (shutdown.equals(Optional.of(Departure.MIGRATE)) && !isEvacuating(plan, claims)) {
            departing = true;
        }
        if (departing) {
            boolean left = !local.leave(claims);
            publish(partition);
            takesPart = true;
            departed = left;
            return false;
        }
        var exclusiveFor = Duration.ofNanos(host.nanos() - contestedNanos);
        evaluateGate(partition, exclusiveFor);
        disarmed = plan.isDisarmed();
        end = (responsible || testsWatchdog()) && !disarmed ? promise(partition) : 0;
        noteWatchdog(partition);
        if (!takesPart) {
            // The status comes first, so that this node is asked about its services before it releases any claim.
            store.write(self.node(), status(partition, true));
            releaseEarlierBoots(claims);
            takesPart = true;
            host.wake();
            return false;
        }
        if (host.partition().ring() != ring) {
            return false; // the files may already be those of the next ring
        }
        if (releaseEarlierBoots(claims)) {
            return false; // a release changes the files, which triggers the next poll
        }
        if (hasPublishedShorterLease()) {
            publish(partition); // before a service starts
        }
        if (selfFence.filter(SelfFence::isOver).isEmpty()) {
            var guarded = gate.withWatchdogProblem(watchdogProblem);
            local.follow(plan, wanted.resources(), claims, master.sites(partition, claims), guarded, !pauses());
        }
        boolean paused = pauses() && stopsForShutdown(claims);
        publish(partition);
        departed = paused;
        if (end == 0) {
            selfFence.ifPresent(SelfFence::stop);
        }
        master.follow(partition, plan, claims, gate, exclusiveFor);
        return true;
    }

    private void evaluateGate(Partition partition, Duration exclusiveFor) {
        var inRing = Duration.ofNanos(host.nanos() - enteredNanos);
        var next = StartGate.of(self.node(), partition, store, startup, fences, inRing, exclusiveFor)
                .waitingFor(awaitedStart(partition))
                .waitingFor(fences.unfencing());
        if (!next.hold().isEmpty() && !next.unaccounted().equals(gate.unaccounted())) {
            host.log(Level.WARNING, next.hold());
        }
        gate = next;
        accountedRing = next.hold().isEmpty() && !partition.isExclusive() ? partition.ring() : NO_RING;
    }

    /** A member needs no startup fencing, but may run services that only its own report shows. Returns empty if there is no such member. */
    private String awaitedStart(Partition partition) {
        return partition.names().stream()
                .filter(node -> heartbeats.isStarting(node) && !startup.down().contains(node))
                .findFirst()
                .map(node -> "waiting for " + node + " to start and report its services")
                .orElse("");
    }

    /** Releases the claims of this machine's earlier boots, which a replaced copy can bring back. Returns whether there were any. */
    private boolean releaseEarlierBoots(Map<String, List<Claim>> claims) throws TreeException, InterruptedException {
        boolean any = false;
        for (var service : claims.entrySet()) {
            for (var claim : service.getValue()) {
                if (claim.node().equals(self.node()) && !claim.isOf(self)) {
                    store.release(service.getKey(), new Place(claim.node(), claim.boot()));
                    heartbeats.progress();
                    any = true;
                }
            }
        }
        return any;
    }

    private void publish(Partition partition) throws TreeException, InterruptedException {
        var status = status(partition, true);
        if (!store.node(self.node()).equals(Optional.of(status))) {
            store.write(self.node(), status);
        }
    }

    private NodeDocument status(Partition partition, boolean active) {
        long lease = partition.hasExclusiveRules() && !disarmed
                ? selfFence.map(SelfFence::lease).orElse(0L)
                : 0;
        return new NodeDocument(
                active,
                wanted.isKnown() && !departing && (watchdogProblem.isEmpty() || !hasOlderMaster(partition)),
                self.boot(),
                active || isEndedByWatchdog() ? end : 0,
                local.reports(),
                local.answers(),
                new NodeDocument.Startup(partition.ring(), lease, local.mayRun(), startup.seen(), startup.down()),
                new GuestStatus(
                        mode(),
                        guests.types(),
                        local.outcomes(),
                        departing ? local.endedGuests() : Set.of(),
                        local.readiness()),
                true,
                !active && shutdown.isPresent() && departed,
                watchdogProblem);
    }

    /** A master of release 0.1.0 or 0.2.0 ignores a watchdog problem, but gives no service to a node that is not ready. */
    private boolean hasOlderMaster(Partition partition) {
        return partition.nodes().stream()
                .filter(node -> node.online() && node.name().equals(store.master()))
                .flatMap(node -> store.node(node.name()).stream())
                .anyMatch(status -> status.active() && status.ready() && !status.heartbeats());
    }

    private GuestStatus.Mode mode() {
        return switch (shutdown.orElse(null)) {
            case MIGRATE -> GuestStatus.Mode.EVACUATED;
            case FREEZE -> GuestStatus.Mode.FROZEN;
            case null, default -> disarmed ? GuestStatus.Mode.DISARMED : GuestStatus.Mode.ACTIVE;
        };
    }

    // ---- watchdog

    private void noteWatchdog(Partition partition) {
        watchdogProblem = selfFence
                .filter(_ -> partition.hasExclusiveRules())
                .map(SelfFence::problem)
                .orElse("");
    }

    private boolean testsWatchdog() {
        return !watchdogProblem.isEmpty()
                && selfFence.filter(SelfFence::isTrialDue).isPresent();
    }

    /** Starts the watchdog if it can be relied on, and returns the seconds that other nodes must wait for it. */
    private long promise(Partition partition) throws TreeException, InterruptedException {
        if (selfFence.isEmpty()) {
            return 0;
        }
        boolean exclusive = partition.hasExclusiveRules();
        if (!exclusive && !warnedNotExclusive) {
            host.log(Level.WARNING, "the watchdog is not used, because the quorum rules allow two quorate partitions");
        }
        warnedNotExclusive = !exclusive;
        if (exclusive && selfFence.get().isDue()) {
            long began = host.nanos();
            store.catchUp();
            renewLease(began, partition);
            selfFence.get().start();
        }
        return exclusive ? selfFence.get().end() : 0;
    }

    /** Returns whether other nodes rely on a shorter timeout than the watchdog reported when it was started. */
    private boolean hasPublishedShorterLease() {
        long published =
                store.node(self.node()).map(status -> status.startup().lease()).orElse(0L);
        return published > 0 && published < end;
    }

    /**
     * Renews the lease after a write was acknowledged. Quorum by lowered expected votes is not enough: a majority elsewhere may be
     * waiting for the lease to expire.
     *
     * @param beganNanos when the write was submitted
     * @param partition this node's partition at that time
     */
    public void renewLease(long beganNanos, Partition partition) {
        if (partition.isExclusive() || accountedRing == partition.ring()) {
            selfFence.ifPresent(fence -> fence.renew(beganNanos));
        }
    }

    /** Returns whether the watchdog is running. The host then calls {@link #renewLease} and {@link #guard} once a second. */
    public boolean isGuarded() {
        return selfFence.filter(SelfFence::isStarted).isPresent();
    }

    /** Returns the time until the lease is over; empty unless the watchdog is running. */
    public Optional<Duration> leaseMargin() {
        return selfFence.filter(SelfFence::isStarted).map(SelfFence::margin);
    }

    /** Returns whether startup fencing keeps services from starting. */
    public boolean awaitsStartupFencing() {
        return !gate.hold().isEmpty();
    }

    /** Feeds the watchdog and stops the services if the lease is over. Returns whether a service still has to stop. */
    public boolean guard() {
        return selfFence.filter(SelfFence::guard).isPresent();
    }

    // ---- shutdown

    /** Begins to prepare for the shutdown of the machine. The host keeps polling until {@link #hasDeparted}. */
    public void shutDown(Departure departure) {
        shutdown = Optional.of(departure);
        departing = departure == Departure.FAILOVER;
        host.log(
                Level.INFO,
                "this node is shutting down; its services " + (pauses() ? "wait for it" : "move to other nodes"));
        host.wake();
    }

    /** Stops the services for other nodes to start them. Ends a {@link Departure#MIGRATE} that takes too long. */
    public void depart() {
        if (shutdown.isEmpty()) {
            shutDown(Departure.FAILOVER);
        }
        departing = true;
        host.wake();
    }

    private boolean pauses() {
        return !departing
                && shutdown.filter(each -> each == Departure.PAUSE || each == Departure.FREEZE)
                        .isPresent();
    }

    /** Stops the services if the machine shuts down, and returns whether that is done. */
    private boolean stopsForShutdown(Map<String, List<Claim>> claims) {
        return shutdown.isPresent() && !local.end(claims, false);
    }

    /** Returns whether a guest of this node is moving away, or is about to. */
    private boolean isEvacuating(Plan plan, Map<String, List<Claim>> claims) {
        return plan.services().entrySet().stream()
                .filter(service -> claims.containsKey(service.getKey()))
                .map(Map.Entry::getValue)
                .anyMatch(assignment -> assignment.order().source().equals(self.node())
                        && (assignment.order().kind() == Order.Kind.MOVE
                                || assignment.isRunOn(self.node())
                                        && assignment.problem().isEmpty()));
    }

    /** Returns whether the services are being stopped, as opposed to migrated. */
    public boolean isDeparting() {
        return departing;
    }

    /** Returns whether the process may exit after {@link #shutDown}. */
    public boolean hasDeparted() {
        return departed;
    }

    /**
     * Notifies the other nodes that this process exits in order and its services keep running. Without a majority a guarded node
     * announces nothing, because the absent nodes rely on its lease. Nor does a stalled node, whose exit is a failure.
     */
    public void announceExit() throws TreeException, InterruptedException {
        exiting = true;
        var partition = heartbeats.filter(host.partition());
        boolean leased =
                isGuarded() && !partition.hasMajority() && !local.mayRun().isEmpty();
        if (takesPart && partition.quorate() && !leased && !heartbeats.isStalled(self.node())) {
            store.write(self.node(), status(partition, false));
            exitAnnounced = true;
        }
    }

    /** Returns whether the watchdog's guarantee outlasts the exit. It does if the machine shuts down, since no service must keep running. */
    private boolean isEndedByWatchdog() {
        return shutdown.isPresent() && isGuarded();
    }

    /** Returns since when the nodes that this one has seen are absent. Called on the polling thread. */
    public Map<String, Long> absences() {
        return master.absences().ofSeenNodes(host.nanos());
    }

    /** Continues from the {@link #absences} of an earlier controller in this process. Called before the first poll. */
    public void resume(Map<String, Long> absences) {
        master.absences().resume(absences);
    }

    /** Returns whether the host has to call {@link #guard} until the services have stopped, before it calls {@link #exit}. */
    public boolean beginExit() {
        return selfFence
                .filter(fence -> fence.beginExit(exitAnnounced && !isEndedByWatchdog()))
                .isPresent();
    }

    /** Stops the watchdog if {@code safe}; otherwise leaves it running, so that it resets the machine. */
    public void exit(boolean safe) {
        selfFence.ifPresent(fence -> fence.exit(safe));
    }

    // ---- operator

    /** Returns why an automatic start outside HA must wait; empty if it need not. The polls then fence the nodes that it waits for. */
    public String demandStart() {
        return rule.demandStart();
    }

    /** Returns whether changes of the files matter to this node. */
    public boolean takesPart() {
        return takesPart;
    }

    /** Returns what {@code ha:status} shows. */
    public HaStatus status() {
        return view.status(gate, watchdogProblem);
    }

    /** Returns what supplements {@link #status}. */
    public HaActivity activity() {
        return view.activity();
    }

    /** Returns the managed services that may be running on a node. */
    public List<String> servicesOn(String node) {
        return view.servicesOn(node, gate);
    }

    /** Refuses a request that the master would not follow. */
    public void check(Request request) throws HaRefusedException {
        if (!ownership.problem().isEmpty()) {
            throw new HaRefusedException(ownership.problem());
        }
        master.check(request, gate);
    }

    /** Takes over the services of the cluster from which this node was separated. */
    public void adopt() throws HaRefusedException, TreeException, InterruptedException {
        if (ownership.problem().isEmpty()) {
            throw new HaRefusedException("there is nothing to adopt: HA is not suspended on this node");
        }
        ownership.adopt(host.partition().names());
        host.log(Level.WARNING, "the operator has adopted the services of the former cluster");
        host.wake();
    }
}
