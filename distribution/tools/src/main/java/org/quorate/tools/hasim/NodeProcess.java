package org.quorate.tools.hasim;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.ha.control.Controller;
import org.quorate.ha.control.Departure;
import org.quorate.ha.control.Partition;
import org.quorate.ha.control.Ports;
import org.quorate.ha.control.Settings;
import org.quorate.ha.manager.Absences;
import org.quorate.ha.manager.Lease;
import org.quorate.ha.manager.Loads;
import org.quorate.ha.manager.Rebalancer;
import org.quorate.simulator.ha.model.HaProcess;

/** A process on an ideal network: writes and changes of the membership take no time. */
final class NodeProcess extends HaProcess {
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
    private boolean exiting;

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
        super(machine, cluster.partition(machine));
        this.cluster = cluster;
        this.machine = machine;
        this.controller = new Controller(
                place(),
                SETTINGS,
                new Ports(
                        this,
                        machine.store,
                        new Runtimes(cluster, this, machine.name),
                        new PowerSwitches(cluster, machine.name),
                        Optional.of(new Watchdog())));
    }

    /** Schedules an action that is dropped if this process has ended by then. */
    void after(long seconds, Runnable action) {
        cluster.clock.after(seconds, () -> {
            if (isAlive()) {
                action.run();
            }
        });
    }

    /** Takes in a new membership. */
    void counted() {
        var partition = cluster.partition(machine);
        Set<Integer> members = partition.nodes().stream()
                .filter(Partition.Node::member)
                .map(Partition.Node::id)
                .collect(Collectors.toSet());
        setPartition(partition, members);
    }

    void poll() {
        if (!machine.updatesFail) {
            onPollingThread(controller::poll);
        }
    }

    /** Renews the lease. In the scenario format, a machine whose lease is over is switched off and stays off. */
    void guard() {
        if (partition().quorate()) {
            controller.renewLease(nanos(), partition());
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
            onPollingThread(controller::announceExit);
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

    @Override
    protected void nextSecond(Runnable action) {
        after(1, action);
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
    public Loads loads() {
        return cluster.loads();
    }
}
