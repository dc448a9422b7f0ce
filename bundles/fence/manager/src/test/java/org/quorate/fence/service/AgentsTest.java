package org.quorate.fence.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.config.Step;
import org.quorate.fence.sequence.PowerSequence;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.AgentMetadata.Parameter;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.fence.FenceAgentException;

class AgentsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final Agents agents = new Agents();

    /** Fails with its name and what it was given. The one named "bundle" declines {@code cipher=1}. */
    private record Knowing(String name, Parameter... parameters) implements FenceAgent {
        @Override
        public AgentAnswer runIfSupported(AgentAction action, Map<String, String> given, Duration timeout)
                throws FenceAgentException {
            if (name.equals("bundle") && "1".equals(given.get("cipher"))) {
                throw new FenceAgentException("cipher=1 is not supported");
            }
            return run(action, given, timeout);
        }

        @Override
        public AgentMetadata metadata() {
            return new AgentMetadata("", false, List.of(parameters));
        }

        @Override
        public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout) {
            return new AgentAnswer.Failed(name + " " + parameters);
        }
    }

    /** It has a defect. */
    private static final class Broken implements FenceAgent {
        @Override
        public AgentMetadata metadata() {
            throw new IllegalStateException("no metadata");
        }

        @Override
        public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout) {
            throw new IllegalStateException("never asked");
        }
    }

    private static Step step(Map<String, String> parameters) {
        return new Step("ipmi", "fence_x", parameters, 1, 2);
    }

    @Test
    void theHighestRankingThatKnowsAllParametersIsUsedWithItsOwnNames() throws Exception {
        var address = new Parameter("ip", List.of("ipaddr"), "");
        var inBundle = new Knowing("bundle", address);
        var program = new Knowing("program", address, new Parameter("power_wait", List.of(), ""));
        agents.add(program, Map.of(FenceAgent.NAME, "fence_x", "service.ranking", -100));
        agents.add(inBundle, Map.of(FenceAgent.NAME, new String[] {"fence_y", "fence_x"}));
        assertThat(status(Map.of("ipaddr", "1"))).isEqualTo("bundle {ip=1}");
        assertThat(status(Map.of("power-wait", "1"))).isEqualTo("program {power_wait=1}");
        assertThatThrownBy(() -> agents.call(step(Map.of()), Optional.of("x"), TIMEOUT))
                .hasMessage("device ipmi: its agent has no parameter 'password'; remove priv/fence/ipmi.pw");
        agents.remove(program);
        agents.remove(inBundle);
        assertThatThrownBy(() -> agents.call(step(Map.of()), Optional.empty(), Duration.ZERO))
                .hasMessageContaining("agent fence_x is not installed on this node");
    }

    @Test
    void anAgentWithADefectIsRefusedAndHidesNoOther() throws Exception {
        agents.add(new Broken(), Map.of(FenceAgent.NAME, "fence_x"));
        assertThatThrownBy(() -> agents.call(step(Map.of()), Optional.empty(), TIMEOUT))
                .isInstanceOf(FenceRefusedException.class)
                .hasMessageContaining(
                        "FenceAgent.metadata threw java.lang.IllegalStateException: no metadata; the program fence_x would be used instead");
        var other = new Knowing("other");
        agents.add(other, Map.of(FenceAgent.NAME, "fence_x", "service.ranking", -100));
        assertThat(status(Map.of())).isEqualTo("other {}");
    }

    @Test
    void aDeclinedActionGoesToTheProgramAndAMissingProgramIsNamed() throws Exception {
        agents.add(
                new Knowing("bundle", new Parameter("cipher", List.of("C"), "")), Map.of(FenceAgent.NAME, "fence_x"));
        var remedy =
                "; the program fence_x would be used instead, but is not installed on this node (package fence-agents)";
        assertThat(status(Map.of("C", "1"))).isEqualTo("cipher=1 is not supported" + remedy);
        assertThatThrownBy(() -> status(Map.of("auth", "md5")))
                .hasMessage("device ipmi: its agent has no parameter 'auth'; correct line 1 or 2 of ha/fence.cfg"
                        + " ('quorate fence agent fence_x' lists the parameters)" + remedy);

        var program = new Knowing("program", new Parameter("suite", List.of("C"), ""));
        agents.add(program, Map.of(FenceAgent.NAME, "fence_x", "service.ranking", -100));
        assertThat(status(Map.of("C", "1"))).isEqualTo("program {suite=1}");
        assertThat(status(Map.of("C", "3")))
                .as("a failure is not retried with the program")
                .isEqualTo("bundle {cipher=3}");
    }

    private String status(Map<String, String> parameters) throws Exception {
        return PowerSequence.problem(
                agents.call(step(parameters), Optional.empty(), TIMEOUT).power(TIMEOUT));
    }
}
