package org.quorate.simulator.ha;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.clusterfs.tree.DamagedTreeException;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Guests;
import org.quorate.clusterfs.tree.TreeLoader;
import org.quorate.ha.config.Scheduling;
import org.quorate.ha.control.Ports;
import org.quorate.ha.control.Settings;
import org.quorate.ha.manager.Absences;
import org.quorate.ha.manager.Lease;
import org.quorate.simulator.Plan;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.World;

/** Runs the machines on the production ring, with random delays, and checks the invariants. */
final class RingWorld extends HaWorld {
    static final List<String> GUESTS = List.of("vm:100", "vm:101");
    private static final List<String> SERVICES = List.of("sim:a", "sim:b", "sim:c");

    /** The service that a strict rule keeps off the last node. */
    static final String RESTRICTED = "sim:a";

    /** Shorter than the defaults, so that more happens in a simulated minute. The lease outlasts a ring change and a replica's rejoin. */
    private static final Settings SETTINGS = new Settings(
            new Absences.Patience(Duration.ofSeconds(5), Duration.ofSeconds(15), Duration.ofSeconds(25)),
            Duration.ofSeconds(3),
            new Lease(Duration.ofSeconds(25), Duration.ofSeconds(6), Duration.ofSeconds(6)));

    private static final NodeProcess.ExitTimeouts EXIT = new NodeProcess.ExitTimeouts(0, 8, 8);

    private static final int SETTLE_SECONDS = 400;

    /** Whether the transcript also has the events of the rings and replicas. */
    private static final boolean TRACES = Boolean.getBoolean("quorate.simulate.details");

    final HaPlan plan;
    final List<String> services;

    /** The nodes with their rings, votes and replicas, the network, and the clock. */
    final World cluster;

    final BlockedCalls blockedCalls = new BlockedCalls(this);
    final QuorumDevice device;
    final Takeovers takeovers = new Takeovers(this);

    final HaChecks checks = new HaChecks(this);
    final HaProgress progress = new HaProgress(this);

    private final List<String> transcript = new ArrayList<>();
    private final boolean[][] cuts;

    RingWorld(HaPlan plan) {
        boolean watchdogs = plan.layout().hasWatchdogs();
        boolean withGuests = plan.faults().contains(HaFault.GUESTS);
        super(
                new NodeProcess.Options(SETTINGS, EXIT, Scheduling.DEFAULT, watchdogs, !watchdogs, withGuests),
                plan.seed());
        this.plan = plan;
        int nodes = plan.layout().drawNodes(chance);
        this.services =
                hasGuests() ? Stream.concat(SERVICES.stream(), GUESTS.stream()).toList() : SERVICES;
        this.cluster = new World(
                new Plan(plan.seed(), 1, nodes, Set.of(), false), plan.layout().setting(nodes), TRACES);
        this.cuts = new boolean[nodes][nodes];
        cluster.nodes().forEach(node -> machines.add(new Machine(this, node.id(), "n" + node.id())));
        this.device = new QuorumDevice(this);
        if (plan.layout().hasQuorumDevice()) {
            cluster.progress().useDevice(device::backs, () -> device.busyAt() * World.MILLISECOND);
        }
    }

    boolean hasGuests() {
        return options.guests();
    }

    @Override
    long nanos() {
        return cluster.now();
    }

    @Override
    long millis(Delay delay) {
        return delay.min == delay.max ? delay.min : chance.between(delay.min, delay.max);
    }

    @Override
    void after(long millis, Runnable action) {
        cluster.after(millis * World.MILLISECOND, () -> checks.run(action));
    }

    /** Runs the events of at least that time, or until an invariant is violated. */
    void runFor(long millis) {
        long until = cluster.now() + millis * World.MILLISECOND;
        checks.run(() -> {
            while (checks.failure().isEmpty() && cluster.step(until)) {
                // the next event
            }
        });
    }

    /** Lets the merges complete, and checks the invariants of a cluster at rest. */
    void settle() {
        for (int i = 0;
                i < SETTLE_SECONDS
                        && (!isWhole()
                                || cluster.nodes().stream()
                                        .anyMatch(node -> node.tree().isMerging()));
                i++) {
            runFor(1000);
        }
        if (checks.failure().isEmpty()) {
            checks.run(() -> cluster.judge().writesAtRest(cluster.nodes()));
        }
    }

    /** Cuts and restores links according to the segments and the power of the machines. */
    void rewire() {
        for (int a = 0; a < machines.size(); a++) {
            for (int b = 0; b < machines.size(); b++) {
                boolean cut = a != b && !machines.get(a).reaches(machines.get(b));
                if (cut != cuts[a][b]) {
                    cuts[a][b] = cut;
                    cluster.network().link(a, b).cuts += cut ? 1 : -1;
                }
            }
        }
        cluster.progress().review();
    }

    /** Returns whether all nodes are in one ring, and can write. */
    boolean isWhole() {
        var first = machines.getFirst();
        return isInIntactRing(first)
                && node(first).members().size() == machines.size()
                && machines.stream()
                        .allMatch(machine -> node(machine).isQuorate()
                                && node(machine).tree().isOpen());
    }

    @Override
    void note(String text) {
        if (checks.failure().isEmpty()) {
            long now = now();
            cluster.note(() -> text);
            transcript.add(now / 1000 + "." + Long.toString(1000 + now % 1000).substring(1) + " " + text);
        }
    }

    boolean provesPowerOff(Entry record) {
        return documents.decode(record).orElse(null) instanceof Ports.Proof proof && !proof.byWatchdog();
    }

    List<String> transcript() {
        return TRACES ? cluster.transcript() : List.copyOf(transcript);
    }

    SimulatedNode node(Machine machine) {
        return cluster.nodes().get(machine.id - 1);
    }

    /** Returns whether all members of the node's ring are still in it and connected. */
    boolean isInIntactRing(Machine machine) {
        var node = node(machine);
        return node.isAlive()
                && node.isOperational()
                && node.members().stream()
                        .map(member -> machines.get(member - 1))
                        .allMatch(member -> machine.reaches(member)
                                && node(member).isAlive()
                                && node(member).ring().equals(node.ring()));
    }

    /** Does what {@code pvecm expected} does with the votes that are present. */
    void forceQuorum(Machine machine) {
        var node = node(machine);
        cluster.judge().forcesQuorum(node);
        node.expectVotes(Math.max(1, node.count().totalVotes()));
    }

    /** Lets the next process run in local mode, on a copy of the stored files. */
    void separate(Machine machine) {
        try {
            machine.separated = Optional.of(
                    new Volume.Local(TreeLoader.load(node(machine).disk().rows(), Guests.NONE)));
        } catch (DamagedTreeException e) {
            throw new AssertionError("no fault has damaged the store of " + machine, e);
        }
    }

    @Override
    Member join(NodeProcess process) {
        if (plan.faults().contains(HaFault.ONBOOT_GUEST)) {
            new OnbootGuest(this, process).begin();
        }
        return new RingMember(this, process);
    }

    @Override
    void switchPower(Machine victim, boolean wanted, Machine by) {
        if (!wanted) {
            // An operator who forces quorum orders the startup fencing of the other side, even if that is the majority.
            if (!cluster.judge().isForcedMinority(node(by))) {
                progress.losesServices(victim, by + " fences it");
            }
            victim.powerOff("fenced by " + by);
        } else if (!victim.isOn()) {
            checks.rebooted(victim, by);
            victim.powerOn();
        }
    }

    @Override
    void poweredOn(Machine machine) {
        rewire();
        note(machine + " boots");
    }

    @Override
    void poweredOff(Machine machine, String cause) {
        note(machine + " is off: " + cause);
        node(machine).disk().losePower();
        rewire();
    }

    @Override
    void proved(Machine victim, Machine by, String how) {
        note(by + " records that " + victim + " is fenced, " + how);
        if (!how.equals(SimulatedDevices.BY_WATCHDOG)) {
            takeovers.fenced(victim, by);
        }
    }

    @Override
    void knownToBeOff(Machine victim) {
        takeovers.onbootGuestHasLeft(victim);
    }

    @Override
    void processEnded(Machine machine) {
        node(machine).crash();
    }

    @Override
    void watchdogExpires(Machine machine) {
        progress.losesServices(machine, "its watchdog resets it");
    }

    @Override
    void started(Machine machine, String service, boolean migrated) {
        checks.started(machine, service);
        if (!migrated && !service.equals(OnbootGuest.ID)) {
            checks.starts(machine, service);
        }
    }

    @Override
    void stopKeepsFailing(NodeProcess process, String service) {
        checks.stopKeepsFailing(process.machine, service, process.controller.status());
    }
}
