package org.quorate.fence.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.fence.FenceAction;

class MiswiredDevicesTest {
    private static final String CONFIGURATION = "device pdu pdu\nconnect pdu node=n2 plug=2\n";

    private final TestNode node = new TestNode();
    private final TestNode.Agent pdu = node.agent("pdu");

    @BeforeEach
    void theDeviceReportsARunningNodeAsOff() {
        node.write(FenceFile.PATH, CONFIGURATION);
        node.members.add("n2");
        pdu.power.put("2", false);
    }

    /** Probes as another node would: nothing is shared but the cluster file system. */
    private String check() throws Exception {
        var paths = new Paths(node.devices, node.names, List::of, (_, _) -> {});
        return paths.check(Set.of()).getFirst().look().orElseThrow().problem();
    }

    private List<String> witnesses() throws Exception {
        return new PowerLoss(node.devices).witnesses("n2");
    }

    private Attempt.Result run(FenceAction action) throws Exception {
        return new Attempt(node.devices.levels("n2", action), Duration.ofSeconds(60), () -> {}, () -> {})
                .run(action, _ -> {});
    }

    @Test
    void theDeviceProvesNothingAfterTheNodeHasLeft() throws Exception {
        check();
        node.members.remove("n2");

        assertThat(check()).contains("reported off while n2 was running", "quorate fence ack n2");
        assertThat(witnesses()).isEmpty();
        var result = run(FenceAction.REBOOT);
        assertThat(result.calls()).isEmpty();
        assertThat(result.operated()).isFalse();
        assertThat(result.text()).contains("pdu: it reported off while n2 was running");
        assertThat(run(FenceAction.ON).calls()).hasSize(1);
    }

    @Test
    void theNextLevelFences() throws Exception {
        node.agent("bmc");
        node.write(FenceFile.PATH, CONFIGURATION + "device bmc bmc\nconnect bmc node=n2\n");
        check();
        node.members.remove("n2");

        assertThat(run(FenceAction.OFF).calls()).extracting(Call::device).containsExactly("bmc");
    }

    @Test
    void anAnswerOfOnRemovesTheRecord() throws Exception {
        check();
        pdu.power.put("2", true);
        assertThat(check()).isEmpty();

        pdu.power.put("2", false);
        assertThat(witnesses()).containsExactly("pdu");
    }

    @Test
    void anotherPlugEndsTheRecordAndAMovedLineDoesNot() throws Exception {
        check();
        node.write(FenceFile.PATH, "# comment\n" + CONFIGURATION);
        assertThat(witnesses()).isEmpty();

        pdu.power.put("3", false);
        node.write(FenceFile.PATH, CONFIGURATION.replace("plug=2", "plug=3"));
        assertThat(witnesses()).containsExactly("pdu");
    }

    @Test
    void aProbeJustAfterAPowerLossRecordsNothing() throws Exception {
        node.onSync = () -> node.members.remove("n2");
        check();

        assertThat(witnesses()).containsExactly("pdu");
    }
}
