package org.quorate.fence.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.containment.PluginFaults;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceAgentInfo;
import org.quorate.fence.FenceRefusedException;
import org.quorate.fence.config.Step;
import org.quorate.fence.sequence.PowerSequence;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.AgentMetadata.Parameter;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.fence.ParameterRule;

/** Parameter rules, and agents that throw, return null or block. */
@SuppressWarnings("NullAway") // the agents violate their contract
@Tag("slow")
class AgentContractTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Map<String, String> COMPLETE = Map.of("host", "h", "token", "hunter2");

    private final Agents agents = new Agents();
    private final CompletableFuture<Boolean> testEnded = new CompletableFuture<>();

    private static class Vendor implements FenceAgent {
        private final Function<Map<String, String>, AgentAnswer> behaviour;

        Vendor(Function<Map<String, String>, AgentAnswer> behaviour) {
            this.behaviour = behaviour;
        }

        @Override
        public AgentMetadata metadata() {
            return new AgentMetadata(
                    "Vendor PDU",
                    false,
                    List.of(
                            new Parameter("host", List.of("H"), "address"),
                            new Parameter("port", List.of(), "TCP port"),
                            new Parameter("token", List.of(), "API token")));
        }

        @Override
        public List<ParameterRule> parameterRules() {
            return List.of(
                    ParameterRule.required("host"),
                    ParameterRule.defaulted("port", "443"),
                    ParameterRule.required("token").asSecret());
        }

        @Override
        public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout) {
            return behaviour.apply(parameters);
        }
    }

    private final class Faulty extends Vendor {
        private final String method;
        private final String fault;

        Faulty(String method, String fault) {
            super(_ -> new AgentAnswer.Done());
            this.method = method;
            this.fault = fault;
        }

        private <T> T result(String called, T normal) {
            if (!called.equals(method)) {
                return normal;
            }
            if (fault.equals("error")) {
                throw new NoClassDefFoundError("Missing");
            }
            if (fault.equals("block")) {
                testEnded.join(); // ignores interrupts
            }
            return null;
        }

        @Override
        public AgentMetadata metadata() {
            return result("metadata", super.metadata());
        }

        @Override
        public List<ParameterRule> parameterRules() {
            return result("rules", super.parameterRules());
        }

        @Override
        public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout) {
            return result(action.name(), new AgentAnswer.Done());
        }
    }

    @AfterEach
    void releaseBlockedCalls() {
        testEnded.complete(true);
        PluginFaults.clear(Faulty.class.getName());
    }

    private void add(FenceAgent agent) {
        agents.add(agent, Map.of(FenceAgent.NAME, "fence_v"));
    }

    private Call call(Map<String, String> parameters, Optional<String> password, Duration timeout)
            throws FenceRefusedException, InterruptedException {
        return agents.call(new Step("pdu", "fence_v", parameters, 3, 7), password, timeout);
    }

    private String status(Map<String, String> parameters) throws Exception {
        return PowerSequence.problem(call(parameters, Optional.empty(), TIMEOUT).power(TIMEOUT));
    }

    @ParameterizedTest
    @CsvSource({
        "metadata, error, threw java.lang.NoClassDefFoundError",
        "metadata, null, returned null",
        "metadata, block, did not return",
        "rules, error, threw java.lang.NoClassDefFoundError",
        "rules, null, returned null",
        "OFF, error, threw java.lang.NoClassDefFoundError",
        "OFF, null, returned null",
        "OFF, block, did not return",
        "STATUS, error, threw java.lang.NoClassDefFoundError",
        "STATUS, null, returned null",
        "STATUS, block, did not return"
    })
    void aFaultyAgentConfirmsNothingAndTheNextLevelIsTried(String method, String fault, String text) throws Exception {
        add(new Faulty(method, fault));
        Call.Device working =
                (action, _) -> action == AgentAction.STATUS ? new AgentAnswer.Power(false) : new AgentAnswer.Done();
        List<Attempt.Preparation> levels = List.of(
                left -> List.of(call(COMPLETE, Optional.empty(), left)),
                _ -> List.of(new Call("next", working, AttemptTest.traits(false), false)));
        var result = new Attempt(levels, Duration.ofSeconds(1), () -> {}, () -> {}).run(FenceAction.OFF, _ -> {});
        assertThat(result.calls()).extracting(Call::device).containsExactly("next");
        assertThat(PluginFaults.last(Faulty.class.getName()).orElseThrow().description())
                .contains(text);
    }

    @Test
    void aMissingParameterIsReportedWithFileLineAndRemedy() {
        add(new Vendor(_ -> new AgentAnswer.Done()));
        assertThatThrownBy(() -> status(Map.of()))
                .hasMessage("device pdu: ha/fence.cfg: line 3: the required parameter 'host' is missing;"
                        + " add host=VALUE to this line or to line 7; ha/fence.cfg: line 3: the required parameter"
                        + " 'token' is missing; store it in priv/fence/pdu.pw");
    }

    @Test
    void anAgentThatChecksItsParametersIsCalledWithoutThem() throws Exception {
        var agent = new Vendor(
                given -> given.containsKey("token") ? new AgentAnswer.Power(true) : new AgentAnswer.Failed("no"));
        agents.add(agent, Map.of(FenceAgent.NAME, "fence_v", FenceAgent.CHECKS_REQUIRED, true));
        assertThat(call(Map.of(), Optional.of("t"), TIMEOUT).power(TIMEOUT)).isEqualTo(new AgentAnswer.Power(true));
        assertThat(status(Map.of("H", "h"))).startsWith("no; ha/fence.cfg: line 3: the required parameter 'token'");
    }

    @Test
    void defaultsAreAppliedAndSecretsAreMasked() throws Exception {
        add(new Vendor(given -> new AgentAnswer.Failed(given.toString())));
        assertThat(status(COMPLETE)).isEqualTo("{host=h, port=443, token=***}");
        assertThat(call(Map.of("H", "h", "port", "1"), Optional.of("from-file"), TIMEOUT)
                        .power(TIMEOUT))
                .isEqualTo(new AgentAnswer.Failed("{host=h, port=1, token=***}"));
        assertThatThrownBy(() -> status(Map.of("host", "h", "token", "correct", "horse", "1")))
                .hasMessageContaining("quote a secret")
                .hasMessageNotContaining("horse");
        assertThat(agents.describe("fence_v", TIMEOUT).getFirst().parameters())
                .contains(
                        new FenceAgentInfo.Parameter("port", "TCP port", false, false, Optional.of("443")),
                        new FenceAgentInfo.Parameter("token", "API token", true, true, Optional.empty()));
    }

    @Test
    void anExceptionRevealsNoSecret() throws Exception {
        var failure = new IllegalStateException("login hunter2", new NumberFormatException("hunter2"));
        add(new Vendor(_ -> {
            throw failure;
        }));
        assertThat(status(COMPLETE)).endsWith("threw java.lang.IllegalStateException: login ***");
        var trace = new StringWriter();
        new Secrets(List.of("hunter2")).redactFailure(failure).printStackTrace(new PrintWriter(trace));
        assertThat(trace.toString())
                .contains("NumberFormatException: ***", "anExceptionRevealsNoSecret")
                .doesNotContain("hunter2");
    }

    @Test
    void aCallThatFailsBecauseItsBundleIsUpdatedGoesToTheNewVersion() throws Exception {
        var old = new CompletableFuture<FenceAgent>();
        old.complete(new Vendor(_ -> {
            agents.remove(old.join());
            Thread.ofVirtual().start(() -> add(new Vendor(_ -> new AgentAnswer.Power(true))));
            return new AgentAnswer.Failed("closed");
        }));
        add(old.join());
        assertThat(call(COMPLETE, Optional.empty(), TIMEOUT).power(TIMEOUT)).isEqualTo(new AgentAnswer.Power(true));
    }
}
