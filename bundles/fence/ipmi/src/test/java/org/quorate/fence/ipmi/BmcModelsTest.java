package org.quorate.fence.ipmi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.HashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.fence.ipmi.FakeBmc.Model;
import org.quorate.spi.fence.AgentAction;
import org.quorate.spi.fence.AgentAnswer;
import org.quorate.spi.fence.AgentAnswer.Done;
import org.quorate.spi.fence.FenceAgentException;

/** The BMCs and options that the built-in agent handles, and those that it leaves to the program. */
@Tag("slow")
class BmcModelsTest {
    private static AgentAnswer run(FakeBmc bmc, AgentAction action, String option) throws Exception {
        var parameters = new HashMap<>(bmc.parameters());
        if (!option.isEmpty()) {
            parameters.put(option.split("=")[0], option.split("=")[1]);
        }
        return new IpmiAgent().runIfSupported(action, parameters, Duration.ofSeconds(20));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "cipher=17", "lanplus=1", "lanplus=Yes"})
    void cipherSuite17PowersANodeOffAndOn(String option) throws Exception {
        try (var bmc = new FakeBmc(Model.SUITE_17)) {
            assertThat(run(bmc, AgentAction.OFF, option)).isEqualTo(new AgentAnswer.Done());
            assertThat(bmc.poweredOn).isFalse();
            assertThat(run(bmc, AgentAction.STATUS, option)).isEqualTo(new AgentAnswer.Power(false));
            assertThat(run(bmc, AgentAction.ON, option)).isEqualTo(new AgentAnswer.Done());
            assertThat(bmc.poweredOn).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"operator, 3", "OPERATOR, 3", "administrator, 4", "User, 2"})
    void thePrivilegeLevelIsCaseInsensitive(String level, int number) throws Exception {
        try (var bmc = new FakeBmc(Model.SUITE_17)) {
            assertThat(run(bmc, AgentAction.STATUS, "privlvl=" + level)).isEqualTo(new AgentAnswer.Power(true));
            assertThat(bmc.privilege).isEqualTo(number);
        }
    }

    @Test
    void aBmcThatDoesNotReportItsVersionIsTriedWithIpmi2() throws Exception {
        try (var bmc = new FakeBmc(Model.SUITE_17_WITHOUT_CAPABILITIES)) {
            assertThat(run(bmc, AgentAction.STATUS, "")).isEqualTo(new AgentAnswer.Power(true));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SUITE_17,       cipher=1,         does not support cipher=1",
        "SUITE_17,       privlvl=callback, does not support privlvl=callback",
        "SUITE_17,       lanplus=0,        does not support lanplus=0 (IPMI 1.5)",
        "SUITE_17,       lanplus=False,    does not support lanplus=False (IPMI 1.5)",
        "IPMI_15,        '',               the BMC has only IPMI 1.5",
        "IPMI_15_STRICT, '',               the BMC has only IPMI 1.5"
    })
    void whatIsNotSupportedIsDeclinedBeforeAnyChange(Model model, String option, String reason) throws Exception {
        try (var bmc = new FakeBmc(model)) {
            assertThatThrownBy(() -> run(bmc, AgentAction.OFF, option))
                    .isInstanceOf(FenceAgentException.class)
                    .hasMessageContaining(reason);
            assertThat(bmc.poweredOn).isTrue();
        }
    }

    @Test
    void aBusyBmcIsAskedAgain() throws Exception {
        try (var bmc = new FakeBmc(FakeBmc.Model.SUITE_17)) {
            bmc.busySessions.set(1);
            bmc.busyControls.set(2);
            assertThat(new IpmiAgent().run(AgentAction.OFF, bmc.parameters(), Duration.ofSeconds(30)))
                    .isEqualTo(new Done());
            assertThat(bmc.poweredOn).isFalse();
        }
    }
}
