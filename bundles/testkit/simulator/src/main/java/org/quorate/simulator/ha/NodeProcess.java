package org.quorate.simulator.ha;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.quorate.ha.control.Controller;
import org.quorate.ha.control.Departure;
import org.quorate.ha.control.Partition;
import org.quorate.ha.control.Ports;
import org.quorate.ha.control.Settings;
import org.quorate.ha.manager.Absences;
import org.quorate.ha.manager.Lease;
import org.quorate.ha.manager.Losses;
import org.quorate.ha.manager.Place;
import org.quorate.tree.TreeException;

/** One life of a node's process. It drives the production {@link Controller} as {@code ResourceManager} and {@code WatchdogTimer} do. */
final class NodeProcess implements Ports.Host {
    /** Shorter than the defaults, so that more happens in a simulated minute. */
    private static final Settings SETTINGS = new Settings(
            new Absences.Patience(Duration.ofSeconds(5), Duration.ofSeconds(15), Duration.ofSeconds(25)),
            Duration.ofSeconds(3),
            new Lease(Duration.ofSeconds(10), Duration.ofSeconds(6), Machine.WATCHDOG_TIMEOUT));

    private static final long TICK_MILLIS = 1000;
    private static final long WAKE_MILLIS = 50;
    private static final int STOP_TICKS = 8;

    final Machine machine;
    final SimulatedStore store;
    final Controller controller;

    private final HaWorld world;
    private Partition partition;
    private Losses losses = Losses.UNKNOWN;
    private boolean waking;
    private boolean leaving;
    private boolean polls = true;

    /** A call that may be refused by the cluster file system. */
    interface Attempt {
        void run() throws TreeException, InterruptedException;
    }

    NodeProcess(HaWorld world, Machine machine) {
        this.world = world;
        this.machine = machine;
        this.store = new SimulatedStore(world, machine);
        this.partition = world.membership.partition(machine);
        Optional<Ports.WatchdogDevice> watchdog =
                world.plan.layout().hasWatchdogs() ? Optional.of(machine) : Optional.empty();
        var agents = world.runtimes.apply(this);
        this.controller = new Controller(
                new Place(machine.name, "boot" + machine.boot()),
                SETTINGS,
                new Ports(
                        this,
                        store,
                        world.hasGuests() ? new SimulatedGuests(world, this, agents) : agents,
                        new SimulatedDevices(world, this),
                        watchdog));
        after(TICK_MILLIS, this::tick);
    }

    /** Schedules an action that is dropped if this process has ended by then. */
    void after(long millis, Runnable action) {
        world.after(millis, () -> {
            if (machine.process().orElse(null) == this) {
                action.run();
            }
        });
    }

    /** Returns whether the call succeeded. */
    static boolean attempt(Attempt call) {
        try {
            call.run();
            return true;
        } catch (TreeException _) {
            return false;
        } catch (InterruptedException e) {
            throw new AssertionError("a simulated call must not block", e);
        }
    }

    private void tick() {
        poll();
        if (controller.isGuarded()) {
            if (attempt(store::catchUp)) {
                controller.renewLease(nanos(), partition);
            }
            controller.guard();
        }
        after(TICK_MILLIS, this::tick);
    }

    private void poll() {
        if (!world.chance.oneIn(4)) {
            store.refresh();
        }
        if (polls) {
            attempt(controller::poll);
        }
    }

    /** Takes in a new ring or tally. */
    void counted() {
        partition = world.membership.partition(machine);
        losses = losses.next(partition.ring(), partition.quorate(), Membership.ids(machine.ring), nanos());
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
            attempt(controller::announceExit);
            boolean stops = controller.beginExit();
            await(() -> !stops || !controller.guard(), STOP_TICKS, () -> {
                controller.exit(!stops || !controller.guard());
                world.note(machine + " exits");
                machine.endProcess();
                next.run();
            });
        });
    }

    private void await(BooleanSupplier condition, int ticks, Runnable next) {
        if (ticks == 0 || condition.getAsBoolean()) {
            next.run();
        } else {
            after(TICK_MILLIS, () -> await(condition, ticks - 1, next));
        }
    }

    @Override
    public long nanos() {
        return world.now() * 1_000_000;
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
    public Partition partition() {
        return partition;
    }

    @Override
    public Duration lostFor(int nodeId) {
        return losses.of(nodeId, nanos());
    }
}
