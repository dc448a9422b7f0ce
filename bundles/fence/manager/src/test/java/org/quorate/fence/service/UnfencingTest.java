package org.quorate.fence.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceEvidence;
import org.quorate.fence.FenceProof;

class UnfencingTest {
    private static final String CONFIG = """
            device pdu pdu
            connect pdu node=n1 plug=1
            device san san
            connect san node=n1 plug=1
            connect san node=n2 plug=2
            """;

    private final TestNode node = new TestNode();
    private final TestNode.Agent san = node.agent("san");
    private final List<Runnable> tasks = new ArrayList<>();
    private long nanos;

    @BeforeEach
    void configure() {
        san.fabric = true;
        node.agent("pdu");
        node.write(FenceFile.PATH, CONFIG);
    }

    private UnfencingGate start(String boot) {
        var unfencing = new Unfencing(node.tree, node.devices, "n1", boot, (_, _) -> {});
        return new UnfencingGate(unfencing, tasks::add, () -> nanos, (_, _) -> {});
    }

    private String settle(UnfencingGate gate) {
        gate.poll(true);
        while (!tasks.isEmpty()) {
            tasks.removeFirst().run();
        }
        return gate.poll(true);
    }

    private void record(FenceAction action) throws Exception {
        new ProofFiles(node.tree)
                .write(new FenceProof(
                        "n1",
                        action,
                        FenceEvidence.FABRIC,
                        List.of("san"),
                        "n2",
                        "root@pam",
                        node.version(),
                        Instant.EPOCH,
                        Duration.ZERO));
    }

    @Test
    void aQuorateNodeUnfencesOnlyItselfAndOncePerBoot() {
        var gate = start("first");
        assertThat(gate.poll(false)).isEqualTo(UnfencingGate.PENDING);
        assertThat(tasks).isEmpty();
        assertThat(settle(gate)).isEmpty();
        assertThat(settle(start("first"))).isEmpty();
        assertThat(node.calls).containsExactly("san ON 1", "san STATUS 1");
        assertThat(settle(start("second"))).isEmpty();
        assertThat(node.calls).hasSize(4);
    }

    @Test
    void aFencedNodeStaysCutOffUntilItsMachineRestarts() throws Exception {
        var gate = start("first");
        settle(gate);
        node.calls.clear();
        record(FenceAction.OFF);
        assertThat(gate.poll(true)).isNotEmpty();
        assertThat(settle(gate)).contains("it was fenced", "restart the machine");
        assertThat(settle(start("first"))).contains("it was fenced");
        assertThat(node.calls).isEmpty();

        assertThat(settle(start("second"))).isEmpty();
        assertThat(settle(start("second"))).isEmpty();
        assertThat(node.calls).containsExactly("san ON 1", "san STATUS 1");
    }

    @Test
    void aNodeThatWasFencedBeforeTheUpgradeWaitsForTheOperator() throws Exception {
        record(FenceAction.OFF);
        var gate = start("first");
        assertThat(settle(gate)).contains("'quorate fence on n1'");
        record(FenceAction.ON);
        assertThat(settle(gate)).isEmpty();
    }

    @Test
    void aFailureHoldsServicesAndIsRetried() {
        san.down = true;
        var gate = start("first");
        assertThat(settle(gate)).contains("san: unreachable", "unfence=0 to line 4");
        san.down = false;
        assertThat(settle(gate)).isNotEmpty();
        nanos += Duration.ofSeconds(30).toNanos();
        assertThat(settle(gate)).isEmpty();
    }

    @Test
    void theOptionOverridesTheAgent() {
        node.write(
                FenceFile.PATH, CONFIG.replace("san san", "san san unfence=0").replace("pdu pdu", "pdu pdu unfence=1"));
        assertThat(settle(start("first"))).isEmpty();
        assertThat(node.calls).containsExactly("pdu ON 1", "pdu STATUS 1");
    }

    @Test
    void aMissingAgentDelaysServicesOnlyWhileAgentsAreBeingRegistered() {
        node.write(FenceFile.PATH, "device bmc absent\nconnect bmc node=n1\n");
        var gate = start("first");
        assertThat(settle(gate)).isEqualTo(UnfencingGate.PENDING);
        nanos += Duration.ofSeconds(5).toNanos();
        assertThat(settle(gate)).isEmpty();
    }

    @Test
    void aNodeWithoutDevicesStartsNoThread() {
        node.write(FenceFile.PATH, "");
        assertThat(start("first").poll(true)).isEmpty();
        assertThat(tasks).isEmpty();
    }
}
