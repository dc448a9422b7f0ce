package org.quorate.simulator.ha;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.clusterfs.tree.DamagedTreeException;
import org.quorate.clusterfs.tree.Guests;
import org.quorate.clusterfs.tree.TreeLoader;
import org.quorate.ha.control.Ports;
import org.quorate.simulator.ha.model.HaMachine;
import org.quorate.simulator.node.SimulatedNode;

/** A machine: its power, its watchdog, the services that really run on it, and the node's process. */
final class Machine extends HaMachine<NodeProcess> implements Ports.WatchdogDevice {
    static final Duration WATCHDOG_TIMEOUT = Duration.ofSeconds(6);

    /** How much of a service runs. */
    enum Extent {
        WHOLE,
        /** A part, which the monitor action reports as a failure. */
        PART,
        /** A part, which the monitor action does not notice. */
        HIDDEN_PART
    }

    final SimulatedNode node;
    final Map<String, Extent> services = new TreeMap<>();

    /** The guests for which a paused process awaits a migration. */
    final Set<String> incoming = new TreeSet<>();

    /** Machines with the same number can reach each other. */
    int segment;

    /** The machine's own copy of the files, while it is separated from the cluster. */
    Optional<Volume> separated = Optional.empty();

    /** Length of the chain of reboots by fence devices that led to this boot. */
    int rebootChain;

    long startsFailUntil;
    long stopsFailUntil;
    long watchdogFailsUntil;

    /** Whether a failing watchdog exists, so that only opening it shows the fault. */
    boolean watchdogIsBusy;

    final long[] deviceFailsUntil = new long[FenceRun.LEVELS];

    private final HaWorld world;

    /** Identifies the watchdog's current timeout; 0 while it is stopped. */
    private long feeding;

    Machine(HaWorld world, SimulatedNode node) {
        super(node.id(), "n" + node.id());
        this.world = world;
        this.node = node;
    }

    boolean isSeparated() {
        return separated.isPresent();
    }

    boolean reaches(Machine other) {
        return on && other.on && segment == other.segment;
    }

    /** Returns whether all members of the node's ring are still in it and connected. */
    boolean isInIntactRing() {
        return node.isAlive()
                && node.isOperational()
                && node.members().stream()
                        .map(member -> world.machines.get(member - 1))
                        .allMatch(member -> reaches(member)
                                && member.node.isAlive()
                                && member.node.ring().equals(node.ring()));
    }

    void powerOn() {
        if (!on) {
            on = true;
            boot++;
            world.rewire();
            world.note(name + " boots");
            startProcessAfter(world.chance.between(2000, 8000));
        }
    }

    void powerOff(String cause) {
        if (on) {
            world.note(name + " is off: " + cause);
            on = false;
            feeding = 0;
            services.clear();
            incoming.clear();
            endProcess();
            node.disk().losePower();
            world.rewire();
        }
    }

    /** Performs the command of a fence device. */
    void switchPower(boolean wanted, Machine by) {
        if (!wanted) {
            // An operator who forces quorum orders the startup fencing of the other side, even if that is the majority.
            if (by.process().filter(process -> process.partition().isForced()).isEmpty()) {
                world.progress.losesServices(this, by + " fences it");
            }
            powerOff("fenced by " + by);
        } else if (!on) {
            world.checks.rebooted(this, by);
            powerOn();
        }
    }

    void startProcessAfter(long millis) {
        int during = boot;
        world.after(millis, () -> {
            if (on && boot == during && process.isEmpty()) {
                world.note(name + " starts its process" + (isSeparated() ? " in local mode" : ""));
                if (!isSeparated()) {
                    node.startNow();
                }
                var started = new NodeProcess(world, this, separated.orElse(new Volume.Replicated(node)));
                process = Optional.of(started);
                node.observe(started);
            }
        });
    }

    /** Does what {@code pvecm expected} does with the votes that are present. */
    void forceQuorum() {
        world.cluster.judge().quorumOverridden();
        node.expectVotes(Math.max(1, node.count().totalVotes()));
    }

    /** Lets the next process run in local mode, on a copy of the stored files. */
    void separate() {
        try {
            separated =
                    Optional.of(new Volume.Separated(TreeLoader.load(node.disk().rows(), Guests.NONE)));
        } catch (DamagedTreeException e) {
            throw new AssertionError("no fault has damaged the store of " + name, e);
        }
    }

    void endProcess() {
        process = Optional.empty();
        node.crash();
        world.device.decideSoon();
    }

    boolean isGuarded() {
        return feeding != 0;
    }

    private void openWatchdog() throws IOException {
        if (!isGuarded() && world.now() < watchdogFailsUntil) {
            throw new IOException(watchdogIsBusy ? "the device is busy" : "the device is missing");
        }
    }

    @Override
    public Duration timeout() throws IOException {
        if (!watchdogIsBusy) {
            openWatchdog();
        }
        return WATCHDOG_TIMEOUT;
    }

    @Override
    public void start() throws IOException {
        openWatchdog();
        feed();
    }

    @Override
    public void feed() {
        long fed = world.unique();
        feeding = fed;
        world.after(WATCHDOG_TIMEOUT.toMillis(), () -> {
            if (feeding == fed) {
                world.progress.losesServices(this, "its watchdog resets it");
                powerOff("reset by its watchdog");
                powerOn();
            }
        });
    }

    @Override
    public void stop() throws IOException {
        openWatchdog();
        feeding = 0;
    }
}
