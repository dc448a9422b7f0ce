package org.quorate.fence.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.fence.FenceAction;

class PowerLossTest {
    private static final String ONE_DEVICE = "device pdu pdu\nconnect pdu node=n2 plug=2\n";

    private static final String BMC = "device bmc bmc\nconnect bmc node=n2\n";

    private final TestNode node = new TestNode();
    private final TestNode.Agent pdu = node.agent("pdu");

    private List<String> witnesses() throws Exception {
        return new PowerLoss(node.devices).witnesses("n2");
    }

    @Test
    void onlyAnAnswerOfOffIsProofAndNoDeviceIsOperated() throws Exception {
        node.write(FenceFile.PATH, ONE_DEVICE);
        assertThat(witnesses()).isEmpty();

        pdu.power.put("2", false);
        assertThat(witnesses()).containsExactly("pdu");

        pdu.down = true;
        assertThat(witnesses()).isEmpty();
        assertThat(node.calls).hasSize(3).allMatch(call -> call.equalsIgnoreCase("pdu status 2"));
    }

    @Test
    void bothPowerSuppliesMustBeOff() throws Exception {
        node.write(
                FenceFile.PATH,
                "device pdu:1 pdu\ndevice pdu:2 pdu\nconnect pdu:1 node=n2 plug=a\nconnect pdu:2 node=n2 plug=b\n");
        pdu.power.put("a", false);
        assertThat(witnesses()).isEmpty();

        pdu.power.put("b", false);
        assertThat(witnesses()).hasSize(2);
    }

    @Test
    void aLaterLevelAnswersForOneThatCannot() throws Exception {
        node.kdump();
        node.agent("bmc").down = true;
        node.write(
                FenceFile.PATH,
                "device dump kdump\nconnect dump node=n2\ndevice bmc bmc\nconnect bmc node=n2\n" + ONE_DEVICE);
        pdu.power.put("2", false);

        assertThat(witnesses()).containsExactly("pdu");
        assertThat(node.calls).noneMatch(call -> call.startsWith("kdump"));
    }

    @Test
    void aFabricDeviceProvesNoPowerLoss() throws Exception {
        pdu.fabric = true;
        pdu.power.put("2", false);
        node.write(FenceFile.PATH, ONE_DEVICE);

        assertThat(witnesses()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {BMC + ONE_DEVICE, ONE_DEVICE + BMC})
    void aDeviceThatReportsOnVetoesTheOthers(String file) throws Exception {
        var bmc = node.agent("bmc");
        node.write(FenceFile.PATH, file);
        pdu.power.put("2", false);
        assertThat(witnesses()).isEmpty();

        bmc.power.put("", false);
        assertThat(witnesses()).hasSize(1);
        pdu.power.put("2", true);
        assertThat(witnesses()).isEmpty();
    }

    @Test
    void anOutletThatIsAlreadyOffDoesNotFenceAMachineThatIsOn() throws Exception {
        var bmc = node.agent("bmc");
        node.write(FenceFile.PATH, ONE_DEVICE + BMC);
        pdu.power.put("2", false);
        assertThat(fence().calls()).extracting(Call::device).containsExactly("bmc");
        assertThat(bmc.power).containsEntry("", false);
    }

    @Test
    void aMachineThatIsOffIsFencedWithoutSwitchingItsOutlet() throws Exception {
        node.agent("bmc").power.put("", false);
        node.write(FenceFile.PATH, BMC + ONE_DEVICE);
        assertThat(fence().calls()).extracting(Call::device).containsExactly("bmc");
        assertThat(node.calls).noneMatch(call -> call.startsWith("pdu"));
    }

    private Attempt.Result fence() throws Exception {
        return new Attempt(node.devices.levels("n2", FenceAction.OFF), node.devices.timeout(), () -> {}, () -> {})
                .run(FenceAction.OFF, _ -> {});
    }
}
