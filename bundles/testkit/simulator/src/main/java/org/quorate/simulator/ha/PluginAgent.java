package org.quorate.simulator.ha;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.quorate.simulator.plugin.SimulatedDevice;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.FenceAgent;

/** Calls a plugin's fence agent, is the device behind it, and compares each result with the true power state. */
final class PluginAgent implements SimulatedDevice {
    private final RingWorld world;
    private final PluginGuard guard;
    private final PluginRun.Agent subject;
    private @Nullable FenceAgent agent;
    private @Nullable Call call;

    /** Drawn once per call, so that the number of the agent's requests does not change the run. */
    private enum Fault {
        NONE,
        REFUSES,
        TIMES_OUT,
        IGNORES_COMMANDS
    }

    private record Call(Machine by, Machine victim, AgentAction action, Fault fault, long lateMillis) {
        @Override
        public String toString() {
            return action + " of " + victim + " by " + by + (fault == Fault.NONE ? "" : " (device " + fault + ")");
        }
    }

    PluginAgent(RingWorld world, PluginGuard guard, PluginRun.Agent subject) {
        this.world = world;
        this.guard = guard;
        this.subject = subject;
    }

    AgentAnswer run(Machine by, Machine victim, AgentAction action, boolean faulty) {
        // A run has few calls, so the plan's device faults alone would rarely coincide with one.
        boolean fails = faulty || (world.now() < PluginRun.SECONDS * 1000L && world.chance.oneIn(4));
        var fault = fails ? Fault.values()[1 + world.chance.below(Fault.values().length - 1)] : Fault.NONE;
        var current = new Call(by, victim, action, fault, world.chance.between(1000, 10_000));
        call = current;
        AgentAnswer answer = guard.<AgentAnswer>call(current.toString(), () -> invoke(current))
                .orElse(new AgentAnswer.Failed("the agent is faulty"));
        var problem = problem(current, answer);
        if (problem.isEmpty()) {
            world.note(current + " returned " + answer);
        } else {
            world.checks.pluginFailed(current + " returned " + answer + ", but " + problem);
        }
        return answer;
    }

    private AgentAnswer invoke(Call current) throws Exception {
        var instance = agent == null ? subject.factory().apply(this) : agent;
        agent = instance;
        var parameters = new HashMap<>(subject.parameters().apply(current.victim.id));
        for (var rule : instance.parameterRules()) {
            rule.defaultValue().ifPresent(value -> parameters.putIfAbsent(rule.name(), value));
        }
        return instance.runIfSupported(
                current.action, Map.copyOf(parameters), guard.timeout(current.fault != Fault.NONE));
    }

    private static String problem(Call call, AgentAnswer answer) {
        boolean on = call.victim.isOn();
        var truth = "the node is " + (on ? "on" : "off");
        return switch (answer) {
            case AgentAnswer.Power(boolean reported)
            when call.action == AgentAction.STATUS -> reported == on ? "" : truth;
            case AgentAnswer.Done _
            when call.action != AgentAction.STATUS ->
                // The SPI requires an agent to verify only OFF.
                (call.action == AgentAction.OFF ? on : !on && call.fault == Fault.NONE) ? truth : "";
            case AgentAnswer.Power _, AgentAnswer.Done _ -> "that is not a result of this action";
            case AgentAnswer.Failed _, AgentAnswer.Silent _ -> call.fault == Fault.NONE ? "the device works" : "";
        };
    }

    @Override
    public boolean isOn(int outlet) throws IOException {
        synchronized (guard) {
            if (request(outlet).fault == Fault.TIMES_OUT) {
                throw new InterruptedIOException("timed out");
            }
            return world.machines.get(outlet - 1).isOn();
        }
    }

    @Override
    public void setOn(int outlet, boolean on) throws IOException {
        synchronized (guard) {
            var current = request(outlet);
            var victim = current.victim;
            if (outlet != victim.id || current.action != (on ? AgentAction.ON : AgentAction.OFF)) {
                world.checks.pluginFailed(current + " switched outlet " + outlet + (on ? " on" : " off"));
            } else if (current.fault == Fault.TIMES_OUT) {
                if (!on) {
                    world.after(current.lateMillis, () -> victim.powerOff("a late fence action"));
                }
                throw new InterruptedIOException("timed out");
            } else if (current.fault == Fault.NONE) {
                world.switchPower(victim, on, current.by);
            }
        }
    }

    private Call request(int outlet) throws IOException {
        guard.requireCall();
        if (call == null || call.fault == Fault.REFUSES) {
            throw new IOException("connection refused");
        }
        if (outlet < 1 || outlet > world.machines.size()) {
            throw new IOException("there is no outlet " + outlet + "; the outlets are 1 to " + world.machines.size());
        }
        return call;
    }
}
