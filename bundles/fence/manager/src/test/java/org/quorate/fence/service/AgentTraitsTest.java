package org.quorate.fence.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FencePlan;
import org.quorate.ha.HaStatus;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentMetadata;
import org.quorate.spi.fence.FenceAgent;
import org.quorate.spi.fence.FenceAgentException;

/** Levels with an agent that has no status query, in a real attempt and in a dry run. */
class AgentTraitsTest {
    private final TestNode node = new TestNode();
    private final TestNode.Agent kdump = node.kdump();
    private final TestNode.Agent pdu = node.agent("pdu");

    @BeforeEach
    void configure() {
        node.write(FenceFile.PATH, "device dump kdump\nconnect dump node=n2\ndevice pdu pdu\nconnect pdu node=n2\n");
    }

    private Attempt.Result fence(FenceAction action) throws Exception {
        var levels = node.devices.file().levels("n2").stream()
                .<Attempt.Preparation>map(level -> time -> node.devices.prepare(level.steps(), time))
                .toList();
        return new Attempt(levels, node.devices.timeout(), () -> {}, () -> {}).run(action, _ -> {});
    }

    private FencePlan dryRun(String name, String master) throws Exception {
        var ha = new HaStatus(master, List.of(), List.of(), "");
        return new DryRun(node.devices, name).run("n1", Optional.of(ha), List.of(""));
    }

    @Test
    void aProofNeedsNoStatusAndGetsItsWaitTime() throws Exception {
        assertThat(fence(FenceAction.REBOOT).performed(FenceAction.REBOOT)).isEqualTo(FenceAction.OFF);
        assertThat(node.calls).containsExactly("kdump OFF");
        assertThat(kdump.lastTimeout).isGreaterThan(kdump.wait);
    }

    @Test
    void aFailedProofIsNotRepeatedAndTheNextLevelIsVerified() throws Exception {
        kdump.down = true;
        assertThat(fence(FenceAction.OFF).calls()).extracting(Call::device).containsExactly("pdu");
        assertThat(node.calls).containsExactly("kdump OFF", "pdu OFF", "pdu STATUS");
    }

    @Test
    void powerOnSkipsALevelThatCannotDoIt() throws Exception {
        assertThat(fence(FenceAction.ON).calls()).extracting(Call::device).containsExactly("pdu");
        assertThat(node.calls).containsExactly("pdu ON", "pdu STATUS");
    }

    @Test
    void anAgentWithNeitherStatusNorProofIsNeverCalled() throws Exception {
        kdump.proof = false;
        pdu.down = true;
        assertThat(fence(FenceAction.OFF).text()).contains("cannot confirm that a node is off");
        assertThat(node.calls).doesNotContain("kdump OFF");
    }

    @Test
    void anAgentDoesNotInheritTheProofOfOneThatDeclined() throws Exception {
        node.write(FenceFile.PATH, "device pdu pdu\nconnect pdu node=n2\n");
        node.agents.add(
                new FenceAgent() {
                    @Override
                    public AgentMetadata metadata() {
                        return pdu.metadata();
                    }

                    @Override
                    public boolean offIsProof() {
                        return true;
                    }

                    @Override
                    public AgentAnswer run(AgentAction action, Map<String, String> parameters, Duration timeout) {
                        throw new AssertionError();
                    }

                    @Override
                    public AgentAnswer runIfSupported(
                            AgentAction action, Map<String, String> parameters, Duration timeout)
                            throws FenceAgentException {
                        throw new FenceAgentException("unsupported");
                    }
                },
                Map.of(FenceAgent.NAME, "pdu", "service.ranking", 1));
        fence(FenceAction.OFF);
        assertThat(node.calls).containsExactly("pdu OFF", "pdu STATUS");
    }

    @Test
    void aDryRunOnlyQueriesTheStatus() throws Exception {
        var plan = dryRun("n2", "n3");
        assertThat(node.calls).containsExactly("pdu STATUS");
        assertThat(plan.by()).isEqualTo("n3");
        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.levels().getFirst().outcome()).startsWith("cannot be tested");
        assertThat(plan.levels().getLast().outcome()).startsWith("powers the node off");
        assertThat(plan.estimate()).isGreaterThanOrEqualTo(kdump.wait);
        assertThat(plan.maximum()).hasSeconds(90 + 60 + 60);
    }

    @Test
    void aDryRunNamesWhatPreventsFencing() throws Exception {
        node.write(FenceFile.PATH, "device pdu pdu password=wrong\nconnect pdu node=n2\n");
        var plan = dryRun("n2", "n2");
        assertThat(plan.by()).isEmpty();
        assertThat(plan.obstacles()).containsExactly("every level has a device that failed its test");
        assertThat(dryRun("n3", "n1").obstacles()).singleElement().asString().contains("no device can fence n3");
    }
}
