package org.quorate.simulator.ha;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.ha.control.Ports;
import org.quorate.ha.manager.Duty;
import org.quorate.simulator.ha.Machine.Extent;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Remedy;

/** Resource agents. A service occupies its machine from the beginning of a start to the end of a successful stop. */
final class SimulatedAgents implements Ports.Agents {
    /** After so many failed stops in one ring, the status must show the failure. */
    private static final int FAILED_STOPS = 6;

    private final HaWorld world;
    private final NodeProcess process;
    private final Machine machine;
    private final Map<String, Integer> failedStops = new HashMap<>();
    private long countedRing;

    SimulatedAgents(HaWorld world, NodeProcess process) {
        this.world = world;
        this.process = process;
        this.machine = process.machine;
    }

    @Override
    public boolean isMissing(String service) {
        return false;
    }

    @Override
    public boolean isAwaited(String service) {
        return false;
    }

    @Override
    public void begin(Duty duty, String service, Map<String, String> options, Consumer<ResourceAnswer> done) {
        Supplier<ResourceAnswer> result = switch (duty) {
            case START -> beginStart(service);
            case STOP -> () -> stop(service);
            case NONE, PROBE, RESUME, CLAIM, RELEASE -> () -> monitor(service);
        };
        var delay = duty == Duty.START || duty == Duty.STOP ? Delay.START_OR_STOP : Delay.MONITOR;
        process.after(delay, () -> done.accept(result.get()));
    }

    private ResourceAnswer monitor(String service) {
        return switch (machine.services.get(service)) {
            case WHOLE -> new ResourceAnswer.Running();
            case PART -> new ResourceAnswer.Failed("partly running", Remedy.HERE);
            case HIDDEN_PART -> new ResourceAnswer.Stopped();
            case null -> new ResourceAnswer.Stopped();
        };
    }

    private Supplier<ResourceAnswer> beginStart(String service) {
        if (machine.services.get(service) == Extent.WHOLE) {
            return () -> monitor(service);
        }
        world.note(machine + " starts " + service);
        machine.services.put(service, world.oneIn(2) ? Extent.PART : Extent.HIDDEN_PART);
        world.started(machine, service, false);
        return () -> {
            if (world.now() < machine.startsFailUntil) {
                var remedy = Remedy.values()[world.chance.below(Remedy.values().length)];
                return new ResourceAnswer.Failed("start failed, remedy " + remedy, remedy);
            }
            var failure = world.guest(service).startFailure(machine);
            if (failure.isPresent()) {
                machine.services.remove(service);
                return new ResourceAnswer.Failed(failure.get(), Remedy.HERE);
            }
            machine.services.put(service, Extent.WHOLE);
            return new ResourceAnswer.Running();
        };
    }

    private ResourceAnswer stop(String service) {
        if (world.now() >= machine.stopsFailUntil) {
            failedStops.remove(service);
            var failure = world.guest(service).stop(machine);
            return failure.isPresent()
                    ? new ResourceAnswer.Failed(failure.get(), Remedy.HERE)
                    : new ResourceAnswer.Stopped();
        }
        var partition = process.member.partition();
        if (countedRing != partition.ring() || !partition.quorate() || !process.member.isCurrent()) {
            countedRing = partition.ring();
            failedStops.clear();
        }
        if (failedStops.merge(service, 1, Integer::sum) >= FAILED_STOPS && !process.isLeaving()) {
            world.stopKeepsFailing(process, service);
        }
        return new ResourceAnswer.Failed("stop failed", world.oneIn(2) ? Remedy.HERE : Remedy.ELSEWHERE);
    }
}
