package org.quorate.simulator.plugin;

import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.quorate.simulator.ha.PluginRun;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.ha.ResourceRuntime;

/**
 * Runs a plugin's real code under the production HA and fencing logic, in simulated clusters whose size and faults follow
 * from a seed. Each result of the plugin is compared with the true state of the simulated device or machine.
 *
 * <p>Calls are made one at a time, and simulated time is paused during a call. A seed gives the same run each time
 * unless the plugin's results depend on randomness or real time. Instances are immutable.
 */
public final class PluginSimulation {
    private static final PluginRun.Timeouts DEFAULT_TIMEOUTS =
            new PluginRun.Timeouts(Duration.ofSeconds(10), Duration.ofMillis(50));
    private static final int REPORTED_LINES = 40;

    private final PluginRun.Subject subject;
    private final PluginRun.Timeouts timeouts;

    private PluginSimulation(PluginRun.Subject subject, PluginRun.Timeouts timeouts) {
        this.subject = subject;
        this.timeouts = timeouts;
    }

    /**
     * Describes a simulation in which all fencing uses the agent.
     *
     * @param agent creates an agent that is connected to the device; called at most once per run
     * @param parameters returns the parameters that select an outlet; the agent's defaults are added
     */
    public static PluginSimulation ofFenceAgent(
            Function<SimulatedDevice, FenceAgent> agent, IntFunction<Map<String, String>> parameters) {
        return new PluginSimulation(new PluginRun.Agent(agent, parameters), DEFAULT_TIMEOUTS);
    }

    /**
     * Describes a simulation in which all resources use the runtime.
     *
     * @param runtime creates a runtime that is connected to the machine; called again after each start of a node
     * @param options returns the options for a resource name; the runtime's defaults are added
     */
    public static PluginSimulation ofRuntime(
            Function<SimulatedMachine, ResourceRuntime> runtime, Function<String, Map<String, String>> options) {
        return new PluginSimulation(new PluginRun.Runtime(runtime, options), DEFAULT_TIMEOUTS);
    }

    /**
     * Returns a simulation with other timeouts, in real time.
     *
     * @param normal passed to calls without a fault; 10 s by default. A call that takes twice as long counts as blocked.
     * @param duringFault passed to calls during a fault; 50 ms by default, because a plugin that polls uses all of it
     */
    public PluginSimulation withTimeouts(Duration normal, Duration duringFault) {
        if (!duringFault.isPositive() || duringFault.compareTo(normal) > 0) {
            throw new IllegalArgumentException("the timeout during a fault (" + duringFault
                    + ") must be positive and at most the normal timeout (" + normal + ")");
        }
        return new PluginSimulation(subject, new PluginRun.Timeouts(normal, duringFault));
    }

    /** Simulates five minutes of faults and the recovery, or stops at the first violation. */
    public PluginOutcome run(long seed) throws InterruptedException {
        return PluginRun.run(subject, timeouts, seed);
    }

    /**
     * Runs the seeds from 1 to {@code seeds}, one after another.
     *
     * @throws AssertionError at the first violation, with its seed and the end of the transcript; or if no run called
     *     the plugin
     */
    public void check(int seeds) throws InterruptedException {
        long calls = 0;
        for (long seed = 1; seed <= seeds; seed++) {
            var outcome = run(seed);
            if (outcome.failure().isPresent()) {
                var lines = outcome.transcript();
                throw new AssertionError("seed " + seed + ": "
                        + outcome.failure().get() + "\nReproduce it with run("
                        + seed + "). The transcript ends with:\n"
                        + String.join("\n", lines.subList(Math.max(0, lines.size() - REPORTED_LINES), lines.size())));
            }
            calls += outcome.calls();
        }
        if (calls == 0) {
            throw new AssertionError("the plugin was not called in " + seeds + " seeds; run more seeds");
        }
    }
}
