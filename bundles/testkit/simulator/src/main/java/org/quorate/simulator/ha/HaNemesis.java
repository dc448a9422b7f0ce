package org.quorate.simulator.ha;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.quorate.ha.control.Departure;
import org.quorate.simulator.FaultClass;
import org.quorate.simulator.world.Chance;

/** Injects the faults of a plan. Each class draws from its own stream, so leaving one out does not move the others. */
final class HaNemesis {
    private static final long MEAN_INTERVAL_MILLIS = 90_000;
    private static final long POWER_CHECK_MILLIS = 40_000;

    private final RingWorld world;
    private final Operator operator;
    private final Map<HaFault, Long> counts = new EnumMap<>(HaFault.class);
    private boolean over;
    private long split;

    HaNemesis(RingWorld world) {
        this.world = world;
        this.operator = new Operator(world);
    }

    void begin() {
        world.plan.faults().forEach(fault -> schedule(fault, new Chance(world.plan.seed(), fault.ordinal())));
        powerOnLater();
    }

    private void after(long millis, Runnable action) {
        world.after(millis, () -> {
            if (!over) {
                action.run();
            }
        });
    }

    private void schedule(HaFault fault, Chance chance) {
        boolean frequent = fault == HaFault.OPERATOR
                || fault == HaFault.GUESTS
                || fault == HaFault.EXPECTED_VOTES
                || fault == HaFault.ONBOOT_GUEST
                || fault == HaFault.OLD_IMAGE;
        after(chance.exponential(MEAN_INTERVAL_MILLIS / (frequent ? 4 : 1)), () -> {
            var own = new Chance(chance.next(), 0);
            var machine = world.machines.get(own.below(world.machines.size()));
            if (inject(fault, machine, own)) {
                counts.merge(fault, 1L, Long::sum);
                world.note("FAULT " + fault.name().toLowerCase(Locale.ROOT) + " at " + machine);
            }
            schedule(fault, chance);
        });
    }

    /** The operator switches machines on now and then, usually without noticing a broken link. */
    private void powerOnLater() {
        after(world.chance.between(0, POWER_CHECK_MILLIS), () -> {
            for (var machine : world.machines) {
                if (!machine.isOn() && world.now() >= machine.staysOffUntil && world.chance.oneIn(2)) {

                    machine.rebootChain = 0;
                    machine.powerOn();
                }
            }

            powerOnLater();
        });
    }

    private boolean inject(HaFault fault, Machine machine, Chance chance) {
        long until = world.now() + chance.between(5000, 60_000);
        return switch (fault) {
            case POWER_LOSS -> machine.isOn() && losePower(machine, chance);
            case SHUTDOWN -> exit(machine, true, () -> machine.powerOff("shut down"));
            case BROKEN_LINK -> breakLinks(chance);
            case KILL -> machine.process().isPresent() && kill(machine, chance);
            case RESTART -> exit(machine, false, () -> machine.startProcessAfter(chance.magnitude(500, 40_000)));
            case FAILED_START -> {
                machine.startsFailUntil = until;
                yield true;
            }
            case FAILED_STOP -> {
                machine.stopsFailUntil = until;
                yield true;
            }
            case SERVICE_CRASH -> machine.services.values().remove(Machine.Extent.WHOLE);
            case FENCE_DEVICE -> {
                Arrays.fill(machine.deviceFailsUntil, 0, 1 + chance.below(FenceRun.LEVELS), until + 60_000);
                yield true;
            }
            case RULES_TYPO -> {
                after(chance.between(20_000, 200_000), () -> operator.fixRules(machine));
                yield operator.breakRules(machine);
            }
            case OPERATOR -> operator.act(machine, chance);
            case GUESTS -> operator.actOnGuest(machine, chance);
            case EXPECTED_VOTES -> chance.oneIn(5) ? rescue(machine, chance) : lowerExpectedVotes(machine, chance);
            case SEPARATE -> !isAnySeparated() && separate(machine, chance);
            case STAGGERED_RESTART -> !isAnySeparated() && restartAll(machine, chance);
            case DEVICE_VOTE -> world.plan.layout().hasQuorumDevice() && moveDeviceVote(machine, chance);
            case MISSING_WATCHDOG -> world.plan.layout().hasWatchdogs() && breakWatchdog(machine, chance);
            case POWER_FAILURE -> loseAllPower(chance);
            case ONBOOT_GUEST ->
                !machine.isSeparated()
                        && machine.process()
                                .filter(process -> new OnbootGuest(world, process).takeOver())
                                .isPresent();
            case OLD_IMAGE -> !machine.isSeparated() && saveOrRestoreImage(machine, chance);
            case SLOW_DISK, FROZEN_DISK, PACKET_SIZE, LOW_BANDWIDTH, CPU_STARVATION ->
                world.cluster
                        .nemesis()
                        .sickNodes()
                        .begin(FaultClass.valueOf(fault.name()), world.node(machine), chance);
        };
    }

    private boolean breakWatchdog(Machine machine, Chance chance) {
        machine.watchdogFailsUntil = world.now() + chance.between(5000, 150_000);
        machine.watchdogIsBusy = chance.oneIn(2);
        if (machine.isOn() && chance.oneIn(2)) {
            machine.powerOff("power loss");
            machine.powerOn();
        }
        return true;
    }

    private boolean moveDeviceVote(Machine machine, Chance chance) {
        world.machines.forEach(each -> each.rebootChain = 0); // the network to the device has changed
        switch (chance.below(4)) {
            case 0 -> world.device.restart();
            case 1 -> world.device.favour(Optional.of(machine).filter(_ -> chance.oneIn(2)));
            default -> world.device.cut(machine, chance.magnitude(2000, 200_000));
        }
        world.cluster.progress().review();
        return true;
    }

    private boolean restartAll(Machine last, Chance chance) {
        if (last.process().isEmpty()) {
            return false;
        }
        var others = world.machines.stream().filter(other -> other != last).toList();
        others.forEach(other -> exit(other, false, () -> other.startProcessAfter(chance.between(8000, 12_000))));
        after(chance.between(2000, 5000), () -> exit(last, false, () -> returnLate(last, others.getFirst(), chance)));
        return true;
    }

    private void returnLate(Machine machine, Machine witness, Chance chance) {
        long acknowledged = chance.between(15_000, 25_000);
        long returns = acknowledged + chance.between(5000, 20_000);
        after(acknowledged, () -> {
            if (machine.process().isEmpty() && !witness.isSeparated()) {
                world.note("the operator stops the services of " + machine);
                machine.services.clear();
                witness.process().ifPresent(process -> new SimulatedDevices(world, process).acknowledge(machine));
            }
        });
        after(returns - 1, () -> breakLinks(chance));
        machine.startProcessAfter(returns);
    }

    private boolean losePower(Machine machine, Chance chance) {
        machine.powerOff("power loss");
        machine.staysOffUntil = world.now() + (chance.oneIn(2) ? chance.between(20_000, 120_000) : 0);
        var witness = world.machines.get(chance.below(world.machines.size()));
        after(chance.between(5000, 20_000), () -> acknowledge(machine, witness));
        return true;
    }

    /** The only assumption about the operator: an acknowledgement is true when it is given. */
    private void acknowledge(Machine machine, Machine witness) {
        if (!machine.isOn() && !witness.isSeparated()) {
            witness.process().ifPresent(process -> new SimulatedDevices(world, process).acknowledge(machine));
        }
    }

    private boolean loseAllPower(Chance chance) {
        for (var machine : world.machines) {
            machine.powerOff("power failure");
            bootAfter(machine, chance.magnitude(1000, 90_000));
        }
        return true;
    }

    private void bootAfter(Machine machine, long millis) {
        machine.staysOffUntil = world.now() + millis;
        after(millis, () -> {
            if (world.now() >= machine.staysOffUntil) {
                machine.rebootChain = 0;
                machine.powerOn();
            }
        });
    }

    /** All machines but one fail, and the operator continues with that one. When they return, it may be unreachable or have failed. */
    private boolean rescue(Machine survivor, Chance chance) {
        if (survivor.process().isEmpty() || isAnySeparated()) {
            return false;
        }
        long returns = chance.between(25_000, 70_000);
        for (var machine : world.machines) {
            if (machine != survivor) {
                machine.powerOff("power loss");
                bootAfter(machine, returns + chance.below(5000));
            }
        }
        after(10_000, () -> lowerExpectedVotes(survivor, chance));
        after(returns - 1, () -> {
            switch (chance.below(3)) {
                case 0 -> isolate(survivor, chance);
                case 1 -> {
                    losePower(survivor, chance);
                    bootAfter(survivor, chance.between(30_000, 90_000));
                }
                default -> {}
            }
        });
        return true;
    }

    private void isolate(Machine machine, Chance chance) {
        world.machines.forEach(each -> each.segment = each == machine ? 1 : 0);
        split(chance);
    }

    private boolean saveOrRestoreImage(Machine machine, Chance chance) {
        var images = world.cluster.nemesis().images();
        if (!images.has(world.node(machine))) {
            images.take(world.node(machine));
            return false;
        }
        if (chance.oneIn(2)) {
            return false;
        }
        machine.powerOff("to be restored from an image");
        images.restore(world.node(machine));
        world.takeovers.restored(machine);
        return true;
    }

    private static boolean kill(Machine machine, Chance chance) {
        machine.endProcess();
        machine.startProcessAfter(chance.magnitude(500, 40_000));
        return true;
    }

    private boolean exit(Machine machine, boolean departs, Runnable next) {
        var process = machine.process().filter(each -> !each.isLeaving());
        process.ifPresent(each -> each.exit(departs ? Optional.of(drawDeparture()) : Optional.empty(), next));
        return process.isPresent();
    }

    private Departure drawDeparture() {
        return world.hasGuests()
                ? Departure.values()[world.chance.below(Departure.values().length)]
                : Departure.FAILOVER;
    }

    private boolean breakLinks(Chance chance) {
        int segments = chance.oneIn(4) ? 3 : 2;
        for (var machine : world.machines) {
            machine.segment = chance.below(segments);
        }
        world.machines.get(chance.below(world.machines.size())).segment =
                chance.oneIn(2) ? segments : chance.below(segments);
        split(chance);
        return true;
    }

    private void split(Chance chance) {
        world.machines.forEach(machine -> machine.rebootChain = 0);
        world.note("network segment of each node: "
                + world.machines.stream().map(machine -> machine.segment).toList());
        world.device.favour(Optional.of(world.machines.get(chance.below(world.machines.size())))
                .filter(_ -> chance.oneIn(2)));
        world.rewire();
        long current = world.unique();
        split = current;
        after(chance.magnitude(3000, 400_000), () -> {
            if (split == current) {
                heal();
            }
        });
    }

    private void heal() {
        world.note("all links are restored");
        world.machines.forEach(machine -> machine.segment = 0);
        world.rewire();
    }

    private boolean lowerExpectedVotes(Machine machine, Chance chance) {
        if (world.node(machine).isQuorate() || !world.isInIntactRing(machine) || isAnySeparated()) {
            return false;
        }
        world.forceQuorum(machine);
        after(chance.between(1000, 10_000), () -> world.machines.forEach(absent -> acknowledge(absent, machine)));
        return true;
    }

    private boolean isAnySeparated() {
        return world.machines.stream().anyMatch(Machine::isSeparated);
    }

    private boolean separate(Machine machine, Chance chance) {
        return exit(machine, false, () -> {
            machine.startProcessAfter(1000);
            if (!over && !isAnySeparated()) {
                world.separate(machine);
                after(chance.between(5000, 15_000), () -> operator.removeOtherNodes(machine));
                after(chance.between(30_000, 60_000), () -> rejoin(machine));
            }
        });
    }

    /** A separated node joins again with a fresh boot and the files that it had before. */
    private void rejoin(Machine machine) {
        if (machine.isSeparated()) {
            machine.powerOff("shut down to rejoin");
            machine.separated = Optional.empty();
        }
    }

    /** Ends all faults. */
    void end() {
        over = true;
        world.note("all faults end");
        world.cluster.nemesis().sickNodes().end();
        for (var machine : world.machines) {
            rejoin(machine);
            machine.startsFailUntil = 0;
            machine.stopsFailUntil = 0;
            machine.watchdogFailsUntil = 0;
            Arrays.fill(machine.deviceFailsUntil, 0);
        }
        world.device.heal();
        heal();
    }

    Map<HaFault, Long> counts() {
        return Map.copyOf(counts);
    }
}
