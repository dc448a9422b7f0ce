package org.quorate.tools.hasim;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.quorate.ha.control.Controller;
import org.quorate.ha.control.Departure;
import org.quorate.ha.control.Partition;
import org.quorate.ha.control.Ports;
import org.quorate.ha.control.Settings;
import org.quorate.ha.manager.Absences;
import org.quorate.ha.manager.Lease;
import org.quorate.ha.manager.Loads;
import org.quorate.ha.manager.Losses;
import org.quorate.ha.manager.Place;
import org.quorate.ha.manager.Rebalancer;
import org.quorate.tree.TreeException;

/** One life of a node's process. It drives the production {@link Controller} as the HA bundle does. */
final class NodeProcess implements Ports.Host {
    /** The length of a round in the scenario format. */
    static final Duration ROUND = Duration.ofSeconds(20);

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration WATCHDOG = Duration.ofSeconds(5);
    private static final Settings SETTINGS = new Settings(
            new Absences.Patience(MINUTE, MINUTE, Duration.ofMinutes(5)), ROUND, new Lease(MINUTE, WATCHDOG, WATCHDOG));
    private static final long MIGRATION_SECONDS = 300;
    private static final long STOP_SECONDS = 75;

    final Controller controller;

    private final Cluster cluster;
    private final Machine machine;
    private Partition partition;
    private Losses losses = Losses.UNKNOWN;
    private boolean exiting;

    /** A call that the cluster file system may refuse. */
    private interface Attempt {
        void run() throws TreeException, InterruptedException;
    }

    /** The device of a simulated machine. {@link #guard} switches the machine off instead. */
    private static final class Watchdog implements Ports.WatchdogDevice {
        @Override
        public Duration timeout() {
            return WATCHDOG;
        }

        @Override
        public void start() {}

        @Override
        public void feed() {}

        @Override
        public void stop() {}
    }

    NodeProcess(Cluster cluster, Machine machine) {
        this.cluster = cluster;
        this.machine = machine;
        this.partition = cluster.partition(machine);
        this.controller = new Controller(
                new Place(machine.name, machine.boot()),
                SETTINGS,
                new Ports(
                        this,
                        new Store(cluster, cluster.files, machine),
                        new Runtimes(cluster, this, machine.name),
                        new PowerSwitches(cluster, machine.name),
                        Optional.of(new Watchdog())));
    }

    /** Schedules an action that is dropped if this process has ended by then. */
    void after(long seconds, Runnable action) {
        cluster.clock.after(seconds, () -> {
            if (machine.process().orElse(null) == this) {
                action.run();
            }
        });
    }

    /** Takes in a new membership. */
    void counted() {
        partition = cluster.partition(machine);
        Set<Integer> members = partition.nodes().stream()
                .filter(Partition.Node::member)
                .map(Partition.Node::id)
                .collect(Collectors.toSet());
        losses = losses.next(partition.ring(), partition.quorate(), members, nanos());
    }

    void poll() {
        if (!machine.updatesFail) {
            attempt(controller::poll);
        }
    }

    /** Renews the lease. In the scenario format, a machine whose lease is over is switched off and stays off. */
    void guard() {
        if (partition.quorate()) {
            controller.renewLease(nanos(), partition);
        } else if (controller
                .leaseMargin()
                .filter(margin -> !margin.isPositive())
                .isPresent()) {
            machine.powerOff("is switched off by its watchdog");
        }
    }

    /** Exits in order, as part of a shutdown or alone, and then runs {@code next}. */
    void exit(Optional<Departure> departure, Runnable next) {
        if (exiting) {
            cluster.clock.note(machine.name, "is already exiting; the command has no effect");
            return;
        }
        exiting = true;
        Runnable leave = () -> {
            attempt(controller::announceExit);
            controller.exit(!controller.beginExit() || departure.isPresent() || !controller.guard());
            next.run();
        };
        if (departure.isEmpty()) {
            leave.run();
            return;
        }
        controller.shutDown(departure.get());
        boolean migrates = departure.get() == Departure.MIGRATE;
        await(() -> !migrates || controller.isDeparting() || controller.hasDeparted(), MIGRATION_SECONDS, () -> {
            if (migrates) {
                controller.depart();
            }
            await(controller::hasDeparted, STOP_SECONDS, leave);
        });
    }

    private void await(BooleanSupplier condition, long seconds, Runnable next) {
        if (seconds == 0 || condition.getAsBoolean()) {
            next.run();
        } else {
            after(1, () -> await(condition, seconds - 1, next));
        }
    }

    private static void attempt(Attempt call) {
        try {
            call.run();
        } catch (TreeException _) {
            // The next poll tries again, as in a node.
        } catch (InterruptedException e) {
            throw new AssertionError("a simulated call must not block", e);
        }
    }

    @Override
    public long nanos() {
        return Duration.ofSeconds(cluster.clock.now()).toNanos();
    }

    @Override
    public long stamp() {
        return cluster.clock.unique();
    }

    @Override
    public void log(Level level, String message) {
        // The changes of the plan already show what the other routine messages report.
        if (level.getSeverity() >= Level.WARNING.getSeverity() || message.startsWith(Rebalancer.LOG_PREFIX)) {
            cluster.clock.noteOnce(machine.name, message);
        }
    }

    @Override
    public void wake() {
        cluster.wake();
    }

    @Override
    public Partition partition() {
        return partition;
    }

    @Override
    public Duration lostFor(int nodeId) {
        return losses.of(nodeId, nanos());
    }

    @Override
    public Loads loads() {
        return cluster.loads();
    }
}
