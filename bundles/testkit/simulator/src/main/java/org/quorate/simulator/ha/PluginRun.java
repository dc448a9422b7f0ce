package org.quorate.simulator.ha;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.quorate.simulator.plugin.PluginOutcome;
import org.quorate.simulator.plugin.SimulatedDevice;
import org.quorate.simulator.plugin.SimulatedMachine;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.ha.ResourceRuntime;

/** Runs an HA simulation in which a plugin replaces the model of the fence agents or of the resource agents. */
public final class PluginRun {
    static final int SECONDS = 300;

    /** The plugin under test. */
    public sealed interface Subject {}

    /** A fence agent, and its parameters for each outlet. */
    public record Agent(Function<SimulatedDevice, FenceAgent> factory, IntFunction<Map<String, String>> parameters)
            implements Subject {}

    /** A runtime, and the options for each resource name. */
    public record Runtime(
            Function<SimulatedMachine, ResourceRuntime> factory, Function<String, Map<String, String>> options)
            implements Subject {}

    /** The timeouts that the plugin receives, in real time. */
    public record Timeouts(Duration normal, Duration duringFault) {}

    private PluginRun() {}

    /** Runs one seed. */
    public static PluginOutcome run(Subject subject, Timeouts timeouts, long seed) throws InterruptedException {
        var plan = HaPlan.of(seed, SECONDS);
        plan = plan.with(plan.faults().stream()
                .filter(fault -> fault != HaFault.GUESTS && fault != HaFault.MISSING_WATCHDOG && !fault.isSickness())
                .collect(Collectors.toSet()));
        if (subject instanceof Agent && plan.layout().hasWatchdogs()) {
            plan = plan.with(plan.layout().hasQuorumDevice() ? Layout.QDEVICE : Layout.MAJORITY);
        }
        var world = new RingWorld(plan);
        var guard = new PluginGuard(world, timeouts);
        switch (subject) {
            case Agent agent -> world.fenceAgent = new PluginAgent(world, guard, agent);
            case Runtime runtime -> world.runtimes = process -> new PluginRuntime(world, guard, process, runtime);
        }
        guard.supervise(() -> HaSimulator.run(world));
        return new PluginOutcome(
                seed, guard.calls(), world.checks.failure().map(PluginRun::describe), world.transcript());
    }

    private static String describe(HaOutcome.Failure failure) {
        var rule = failure.invariant() == HaInvariant.NO_DEFECT ? "" : " (violates " + failure.invariant() + ")";
        return String.format(Locale.ROOT, "at %.3f s: %s%s", failure.atSeconds(), failure.text(), rule);
    }
}
