package org.quorate.simulator.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.simulator.plugin.SimulatedMachine.State;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.fence.ParameterRule;
import org.quorate.spi.ha.Resource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceRuntime;

/** Correct plugins pass 300 seeds with {@code -Dquorate.long=true}, and each planted bug is found and reproduced. */
@Tag("slow")
class PluginSimulationTest {
    private static final int SEEDS = Boolean.getBoolean("quorate.long") ? 300 : 3;

    enum Bug {
        NONE,
        DOES_NOT_ACT,
        DOES_NOT_VERIFY,
        ERROR_MEANS_OFF,
        WRONG_TARGET,
        ALWAYS_FAILS,
        PARTIAL_MEANS_STOPPED,
        THROWS_ERROR,
        RETURNS_NULL,
        BLOCKS
    }

    private static PluginSimulation agent(Bug bug) {
        return PluginSimulation.ofFenceAgent(
                device -> new Agent(device, bug), outlet -> Map.of("plug", Integer.toString(outlet)));
    }

    private static PluginSimulation runtime(Bug bug) {
        return PluginSimulation.ofRuntime(machine -> new Services(machine, bug), name -> Map.of("unit", name));
    }

    @Test
    void correctPluginsPass() throws InterruptedException {
        agent(Bug.NONE).check(SEEDS);
        runtime(Bug.NONE).check(SEEDS);
        assertThat(runtime(Bug.NONE).run(7)).isEqualTo(runtime(Bug.NONE).run(7));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DOES_NOT_VERIFY | (device IGNORES_COMMANDS) returned Done[], but the node is on
            """)
    void aBugInAnAgentIsFoundAndReproduced(Bug bug, String message) throws InterruptedException {
        assertFoundAndReproduced(agent(bug), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DOES_NOT_ACT    | returned Done[], but the node is on
            ERROR_MEANS_OFF | returned Power[on=false], but the node is on
            WRONG_TARGET    | switched outlet 1 off
            ALWAYS_FAILS    | but the device works
            THROWS_ERROR    | threw java.lang.NoClassDefFoundError
            RETURNS_NULL    | returned null
            """)
    void otherBugsInAnAgentAreFound(Bug bug, String message) throws InterruptedException {
        aBugInAnAgentIsFoundAndReproduced(bug, message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DOES_NOT_ACT          | returned Stopped[], but the resource is RUNNING
            WRONG_TARGET          | sent STOP for a
            ALWAYS_FAILS          | but the machine works
            THROWS_ERROR          | threw java.lang.NoClassDefFoundError
            RETURNS_NULL          | returned null
            """)
    void aBugInARuntimeIsFoundAndReproduced(Bug bug, String message) throws InterruptedException {
        assertFoundAndReproduced(runtime(bug), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DOES_NOT_VERIFY       | (machine FAILS_SILENTLY) returned Stopped[]
            PARTIAL_MEANS_STOPPED | returned Stopped[], but the resource is PARTIAL
            """)
    void rareBugsInARuntimeAreFound(Bug bug, String message) throws InterruptedException {
        aBugInARuntimeIsFoundAndReproduced(bug, message);
    }

    @Test
    void aBlockedCallIsAbandoned() {
        var brief = Duration.ofMillis(10);
        for (var simulation : List.of(agent(Bug.BLOCKS), runtime(Bug.BLOCKS))) {
            assertThatThrownBy(() -> simulation.withTimeouts(brief, brief).check(1000))
                    .hasMessageContaining("did not return within 20 ms");
        }
    }

    @Test
    void aCheckWithoutACallFails() {
        assertThatThrownBy(() -> agent(Bug.NONE).check(0)).hasMessageContaining("was not called");
    }

    private static void assertFoundAndReproduced(PluginSimulation simulation, String message)
            throws InterruptedException {
        var thrown = catchThrowable(() -> simulation.check(1000));
        assertThat(thrown).isInstanceOf(AssertionError.class);
        var report = String.valueOf(thrown.getMessage());
        long seed = Long.parseLong(report.substring("seed ".length(), report.indexOf(':')));
        var outcome = simulation.run(seed);
        assertThat(outcome.failure()).get().asString().contains(message);
        assertThat(report).contains(outcome.failure().orElseThrow());
        assertThat(simulation.run(seed)).isEqualTo(outcome);
        System.out.println(report.lines().findFirst().orElseThrow());
    }

    /** Returns whether the caller is to return null. */
    private static boolean misbehave(Bug bug) throws InterruptedException {
        if (bug == Bug.THROWS_ERROR) {
            throw new NoClassDefFoundError("com/example/Client");
        } else if (bug == Bug.BLOCKS) {
            new CountDownLatch(1).await();
        }
        return bug == Bug.RETURNS_NULL;
    }

    private record Agent(SimulatedDevice device, Bug bug) implements FenceAgent {
        @Override
        public AgentMetadata metadata() {
            return new AgentMetadata(
                    "Simulated switch",
                    false,
                    List.of(
                            new AgentMetadata.Parameter("plug", List.of(), "outlet"),
                            new AgentMetadata.Parameter("protocol", List.of(), "protocol version")));
        }

        @Override
        public List<ParameterRule> parameterRules() {
            return List.of(ParameterRule.defaulted("protocol", "2"));
        }

        @Override
        @SuppressWarnings("NullAway") // the planted bug
        public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout)
                throws InterruptedException {
            if (misbehave(bug)) {
                return null;
            } else if (bug == Bug.ALWAYS_FAILS || !parameters.containsKey("protocol")) {
                return new AgentAnswer.Failed("unsupported protocol");
            }
            int outlet = bug == Bug.WRONG_TARGET ? 1 : Integer.parseInt(parameters.get("plug"));
            try {
                return action == AgentAction.STATUS
                        ? new AgentAnswer.Power(device.isOn(outlet))
                        : set(outlet, action == AgentAction.ON);
            } catch (IOException e) {
                return bug == Bug.ERROR_MEANS_OFF && action == AgentAction.STATUS
                        ? new AgentAnswer.Power(false)
                        : new AgentAnswer.Failed(e.toString());
            }
        }

        private AgentAnswer set(int outlet, boolean on) throws IOException {
            if (bug == Bug.DOES_NOT_ACT) {
                return new AgentAnswer.Done();
            }
            device.setOn(outlet, on);
            return bug == Bug.DOES_NOT_VERIFY || device.isOn(outlet) == on
                    ? new AgentAnswer.Done()
                    : new AgentAnswer.Failed("the outlet did not switch");
        }
    }

    private record Services(SimulatedMachine machine, Bug bug) implements ResourceRuntime {
        @Override
        public ResourceAnswer monitor(Resource resource, Duration timeout) {
            try {
                var state = machine.state(unit(resource));
                if (state == State.PARTIAL && bug != Bug.PARTIAL_MEANS_STOPPED) {
                    return failed("partly running");
                }
                return state == State.RUNNING ? new ResourceAnswer.Running() : new ResourceAnswer.Stopped();
            } catch (IOException e) {
                return failed(e.toString());
            }
        }

        @Override
        @SuppressWarnings("NullAway") // the planted bug
        public ResourceAnswer start(Resource resource, Duration timeout) throws InterruptedException {
            if (misbehave(bug)) {
                return null;
            }
            try {
                machine.start(unit(resource));
                return bug == Bug.ALWAYS_FAILS ? failed("unsupported") : monitor(resource, timeout);
            } catch (IOException e) {
                return failed(e.toString());
            }
        }

        @Override
        public ResourceAnswer stop(Resource resource, Duration timeout) {
            try {
                if (bug == Bug.DOES_NOT_ACT) {
                    return new ResourceAnswer.Stopped();
                }
                machine.stop(bug == Bug.WRONG_TARGET ? "a" : unit(resource));
                return bug == Bug.DOES_NOT_VERIFY || machine.state(unit(resource)) == State.STOPPED
                        ? new ResourceAnswer.Stopped()
                        : failed("still running");
            } catch (IOException e) {
                return failed(e.toString());
            }
        }

        private static String unit(Resource resource) {
            return resource.options().getOrDefault("unit", "");
        }

        private static ResourceAnswer failed(String reason) {
            return new ResourceAnswer.Failed(reason, ResourceAnswer.Remedy.HERE);
        }
    }
}
