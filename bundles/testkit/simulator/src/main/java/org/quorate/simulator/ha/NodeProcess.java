package org.quorate.simulator.ha;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.ha.control.Controller;
import org.quorate.ha.control.Departure;
import org.quorate.ha.control.Ports;
import org.quorate.ha.control.Settings;
import org.quorate.ha.manager.Absences;
import org.quorate.ha.manager.Lease;
import org.quorate.simulator.ha.model.HaProcess;
import org.quorate.simulator.node.NodeObserver;
import org.quorate.simulator.node.StatusGroup;
import org.quorate.simulator.world.World;

/** A process on the production ring. Its writes take time, and its watchdog resets the machine. */
final class NodeProcess extends HaProcess implements NodeObserver {
    /** Shorter than the defaults, so that more happens in a simulated minute. The lease outlasts a ring change and a replica's rejoin. */
    private static final Settings SETTINGS = new Settings(
            new Absences.Patience(Duration.ofSeconds(5), Duration.ofSeconds(15), Duration.ofSeconds(25)),
            Duration.ofSeconds(3),
            new Lease(Duration.ofSeconds(25), Duration.ofSeconds(6), Machine.WATCHDOG_TIMEOUT));

    private static final long TICK_MILLIS = 1000;
    private static final long WAKE_MILLIS = 50;
    private static final long HEARTBEAT_MILLIS = 2000;
    private static final long RESTART_MILLIS = 2000;
    private static final int STOP_TICKS = 8;

    final Machine machine;
    final ClusterFiles store;
    final Controller controller;

    private final HaWorld world;
    private final Volume volume;

    /** Empty in local mode. */
    private final Optional<StatusGroup> status;

    private long nextHeartbeat;
    private Tree seen = Tree.empty();
    private boolean waking;
    private boolean renewing;
    private boolean leaving;
    private boolean polls = true;

    NodeProcess(HaWorld world, Machine machine, Volume volume) {
        super(machine, machine.isSeparated() ? Partitions.alone(machine) : Partitions.beforeRing(world));
        this.world = world;
        this.machine = machine;
        this.volume = volume;
        this.status = machine.isSeparated() ? Optional.empty() : Optional.of(StatusGroup.join(machine.node));
        this.store = new ClusterFiles(world, this, volume);
        Optional<Ports.WatchdogDevice> watchdog =
                world.plan.layout().hasWatchdogs() ? Optional.of(machine) : Optional.empty();
        var agents = world.runtimes.apply(this);
        this.controller = new Controller(
                place(),
                SETTINGS,
                new Ports(
                        this,
                        store,
                        world.hasGuests() ? new SimulatedGuests(world, this, agents) : agents,
                        new SimulatedDevices(world, this),
                        watchdog));
        after(TICK_MILLIS, this::tick);
    }

    /** Returns whether this process and the run continue. */
    @Override
    public boolean isAlive() {
        return super.isAlive() && world.checks.failure().isEmpty();
    }

    /** Schedules an action that is dropped if this process has ended by then, and delayed while it is paused. */
    void after(long millis, Runnable action) {
        world.after(millis, () -> {
            if (isAlive() && machine.node.remainingPause() > 0) {
                after(Math.ceilDiv(machine.node.remainingPause(), World.MILLISECOND), action);
            } else if (isAlive()) {
                action.run();
            }
        });
    }

    @Override
    protected boolean isPolling() {
        return super.isPolling() || store.isAwaitingWrite();
    }

    private void tick() {
        after(TICK_MILLIS, this::tick);
        if (controller.isGuarded()) {
            renewLease();
            controller.guard();
        }
        poll();
    }

    private void renewLease() {
        if (!renewing) {
            renewing = true;
            long began = nanos();
            var then = partition();
            store.writes.sync(error -> {
                renewing = false;
                if (error.isEmpty()) {
                    controller.renewLease(began, then);
                }
            });
        }
    }

    private void poll() {
        if (isPolling()) {
            wake();
        } else if (polls) {
            world.checks.reads(this, store.rules());
            onPollingThread(controller::poll);
        }
    }

    @Override
    public void counted() {
        var previous = partition();
        var members = machine.node.count().members().keySet();
        var partition = Partitions.counted(world, machine.node);
        setPartition(partition, members);
        if (partition.ring() != previous.ring()) {
            machine.rebootChain = 2 * members.size() > world.machines.size() ? 0 : machine.rebootChain;
            world.device.decideSoon();
        }
        if (partition.ring() != previous.ring() || partition.quorate() != previous.quorate()) {
            world.note(machine + " is in ring " + partition.ring() + " " + members
                    + (partition.quorate() ? "" : " without quorum"));
        }
    }

    @Override
    public void applied() {
        if (volume.tree() != seen) {
            seen = volume.tree();
            if (controller.takesPart()) {
                wake();
            }
        }
    }

    /** Exits, and is started again as by systemd. */
    @Override
    public boolean expelled() {
        after(0, () -> exit(false, () -> machine.startProcessAfter(RESTART_MILLIS)));
        return true;
    }

    boolean isLeaving() {
        return leaving;
    }

    /** Exits in order, after handing over the services if {@code departs}, and then runs {@code next}. */
    void exit(boolean departs, Runnable next) {
        if (leaving) {
            return;
        }
        leaving = true;
        if (departs) {
            controller.shutDown(
                    world.hasGuests()
                            ? Departure.values()[world.chance.below(Departure.values().length)]
                            : Departure.FAILOVER);
        }
        await(() -> !departs || controller.hasDeparted(), STOP_TICKS, () -> {
            polls = false;
            await(() -> !isPolling(), Integer.MAX_VALUE, () -> announceExit(next));
        });
    }

    private void announceExit(Runnable next) {
        onPollingThread(controller::announceExit);
        if (isAlive()) {
            boolean stops = controller.beginExit();
            await(() -> !stops || !controller.guard(), STOP_TICKS, () -> {
                controller.exit(!stops || !controller.guard());
                world.note(machine + " exits");
                machine.node.leave();
                machine.endProcess();
                next.run();
            });
        }
    }

    @Override
    protected void nextSecond(Runnable action) {
        after(TICK_MILLIS, action);
    }

    @Override
    public long nanos() {
        return world.cluster.now();
    }

    @Override
    public long stamp() {
        return world.unique();
    }

    @Override
    public void log(Level level, String message) {
        world.note(machine + " logs: " + message);
    }

    @Override
    public void wake() {
        if (!waking) {
            waking = true;
            after(WAKE_MILLIS, () -> {
                waking = false;
                poll();
            });
        }
    }

    @Override
    public void sendHeartbeat() {
        if (world.now() >= nextHeartbeat) {
            nextHeartbeat = world.now() + HEARTBEAT_MILLIS;
            status.ifPresent(StatusGroup::sendHeartbeat);
        }
    }

    @Override
    public long heartbeat(int nodeId) {
        return status.map(group -> group.heartbeats(nodeId)).orElse(0L);
    }

    @Override
    public void expel(int nodeId, String reason) {
        machine.node.expel(nodeId, reason);
    }
}
