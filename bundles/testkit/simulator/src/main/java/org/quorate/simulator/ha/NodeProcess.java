package org.quorate.simulator.ha;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.quorate.ha.config.Scheduling;
import org.quorate.ha.control.Controller;
import org.quorate.ha.control.Departure;
import org.quorate.ha.control.Ports;
import org.quorate.ha.control.Settings;
import org.quorate.ha.manager.Place;
import org.quorate.simulator.world.World;
import org.quorate.tree.TreeException;

/** One life of a node's process. It drives the production {@link Controller} as the HA bundle does, in virtual time. */
public final class NodeProcess {
    /** The configuration of all nodes, and whether they have watchdogs, fence devices and runtimes for guests. */
    record Options(
            Settings settings,
            ExitTimeouts exit,
            Scheduling scheduling,
            boolean watchdogs,
            boolean devices,
            boolean guests) {}

    /** The seconds that an exit waits for migrations (0 omits this phase), for the handover, and for the stops that the lease requires. */
    record ExitTimeouts(int migration, int handover, int lease) {}

    private interface Attempt {
        void run() throws TreeException, InterruptedException;
    }

    public final Controller controller;

    final Machine machine;
    final Member member;
    final ClusterFiles store;

    private final HaWorld world;
    private boolean polling;
    private boolean leaving;
    private boolean polls = true;

    NodeProcess(HaWorld world, Machine machine) {
        this.world = world;
        this.machine = machine;
        this.member = world.join(this);
        this.store = new ClusterFiles(world, member);
        var agents = world.runtimes.apply(this);
        var ports = new Ports(
                member,
                store,
                world.options.guests() ? new SimulatedGuests(world, this, agents) : agents,
                new SimulatedDevices(world, this),
                world.options.watchdogs() ? Optional.of(machine) : Optional.empty());
        this.controller =
                new Controller(new Place(machine.name, "boot" + machine.boot()), world.options.settings(), ports);
    }

    /** Returns whether this process and the run continue. */
    boolean isAlive() {
        return machine.process().orElse(null) == this && member.isRunning();
    }

    /** Schedules an action that is dropped if this process has ended by then, and delayed while it is paused. */
    void after(long millis, Runnable action) {
        world.after(millis, () -> {
            if (isAlive() && member.remainingPause() > 0) {
                after(Math.ceilDiv(member.remainingPause(), World.MILLISECOND), action);
            } else if (isAlive()) {
                action.run();
            }
        });
    }

    void after(Delay delay, Runnable action) {
        after(world.millis(delay), action);
    }

    boolean isPolling() {
        return polling || member.isAwaitingWrite();
    }

    /** Returns false once the exit has stopped the polling thread. */
    boolean polls() {
        return polls;
    }

    void poll() {
        onPollingThread(controller::poll);
    }

    /** Runs a call of the polling thread. After a refusal, the next poll tries again. */
    private void onPollingThread(Attempt call) {
        polling = true;
        try {
            call.run();
        } catch (TreeException | InterruptedException _) {
            // refused, or the process has ended
        } finally {
            polling = false;
        }
    }

    /** Returns whether the exit has begun. */
    public boolean isLeaving() {
        return leaving;
    }

    /** Exits in order, as part of a shutdown or alone, and then runs {@code next}. */
    public void exit(Optional<Departure> departure, Runnable next) {
        if (leaving) {
            return;
        }
        leaving = true;
        departure.ifPresent(controller::shutDown);
        var timeouts = world.options.exit();
        Runnable handOver =
                () -> await(() -> departure.isEmpty() || controller.hasDeparted(), timeouts.handover(), () -> {
                    polls = false;
                    await(() -> !isPolling(), Integer.MAX_VALUE, () -> announceExit(next));
                });
        if (timeouts.migration() > 0 && departure.equals(Optional.of(Departure.MIGRATE))) {
            await(() -> controller.isDeparting() || controller.hasDeparted(), timeouts.migration(), () -> {
                controller.depart();
                handOver.run();
            });
        } else {
            handOver.run();
        }
    }

    private void announceExit(Runnable next) {
        onPollingThread(controller::announceExit);
        if (isAlive()) {
            boolean stops = controller.beginExit();
            await(() -> !stops || !controller.guard(), world.options.exit().lease(), () -> {
                controller.exit(!stops || !controller.guard());
                world.note(machine + " exits");
                member.leave();
                machine.endProcess();
                next.run();
            });
        }
    }

    /** Runs {@code next} when a condition holds, or after a timeout. */
    private void await(BooleanSupplier condition, long seconds, Runnable next) {
        if (seconds == 0 || condition.getAsBoolean()) {
            next.run();
        } else {
            after(1000, () -> await(condition, seconds - 1, next));
        }
    }
}
