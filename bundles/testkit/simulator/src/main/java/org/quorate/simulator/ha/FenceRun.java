package org.quorate.simulator.ha;

import java.time.Duration;
import java.util.Collections;
import java.util.function.Consumer;
import org.quorate.fence.FenceAction;
import org.quorate.fence.sequence.Escalation;
import org.quorate.fence.sequence.PowerSequence;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;

/** One attempt to fence a machine: drives the production {@link Escalation} and {@link PowerSequence} against simulated devices. */
final class FenceRun {
    /** Each machine has this many levels of one power device. */
    static final int LEVELS = 2;

    private static final String NOT_WRITABLE = "the cluster file system is not writable";

    private final HaWorld world;
    private final SimulatedDevices devices;
    private final NodeProcess process;
    private final Machine victim;
    private final Escalation escalation;
    private final Consumer<String> done;
    private long version;

    FenceRun(HaWorld world, SimulatedDevices devices, Machine victim, FenceAction action, Consumer<String> done) {
        this.world = world;
        this.devices = devices;
        this.process = devices.process();
        this.victim = victim;
        this.escalation = new Escalation(action, Collections.nCopies(LEVELS, false));
        this.done = done;
    }

    void begin() {
        process.store.writes.sync(error -> {
            version = process.store.version();
            if (error.isEmpty()) {
                nextLevel();
            } else {
                done.accept(NOT_WRITABLE);
            }
        });
    }

    private void nextLevel() {
        if (!escalation.hasEnded() && escalation.needsPermit()) {
            devices.refusal(victim).ifPresent(escalation::refused);
        }
        if (!escalation.hasEnded()) {
            nextCall(new PowerSequence(escalation.switchesOn()));
        } else if (escalation.confirmedBy().isPresent()) {
            devices.prove(victim, version, "by a device", error -> done.accept(error.isEmpty() ? "" : NOT_WRITABLE));
        } else {
            process.machine.fencingFailedInBoot = process.machine.boot();
            done.accept(escalation.text());
        }
    }

    private void nextCall(PowerSequence switching) {
        var action = switching.next(true);
        if (action.isEmpty()) {
            escalation.switched(switching.failure().stream().toList());
            nextLevel();
            return;
        }
        process.after(Delay.FENCE_DEVICE, () -> {
            boolean fails = world.now() < victim.deviceFailsUntil[escalation.level()];
            switching.answered(call(action.get(), fails && !world.chance.oneIn(3)));
            nextCall(switching);
        });
    }

    private AgentAnswer call(AgentAction action, boolean fails) {
        if (world.fenceAgent != null) {
            return world.fenceAgent.run(process.machine, victim, action, fails);
        }
        return fails ? fail(action) : carryOut(action);
    }

    private AgentAnswer carryOut(AgentAction action) {
        if (action == AgentAction.STATUS) {
            return new AgentAnswer.Power(victim.isOn());
        }
        world.switchPower(victim, action == AgentAction.ON, process.machine);
        return new AgentAnswer.Done();
    }

    private AgentAnswer fail(AgentAction action) {
        return switch (world.chance.below(4)) {
            case 0 -> new AgentAnswer.Failed("connection refused");
            case 1 -> {
                if (action == AgentAction.OFF) {
                    world.after(world.chance.between(1000, 10_000), () -> victim.powerOff("a late fence action"));
                }
                yield new AgentAnswer.Silent(Duration.ofSeconds(1));
            }
            default -> new AgentAnswer.Done(); // and nothing happens
        };
    }
}
