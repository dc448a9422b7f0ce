package org.quorate.fence.redfish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.fence.redfish.Devices.failure;
import static org.quorate.fence.redfish.Devices.parameters;
import static org.quorate.fence.redfish.Devices.pinned;
import static org.quorate.fence.redfish.Devices.run;
import static org.quorate.spi.fence.AgentAction.OFF;
import static org.quorate.spi.fence.AgentAction.ON;
import static org.quorate.spi.fence.AgentAction.STATUS;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.plugin.kit.redfish.BmcModel;
import org.quorate.plugin.kit.redfish.RedfishMock;
import org.quorate.plugin.kit.redfish.RedfishMock.Response;
import org.quorate.spi.fence.AgentAnswer.Done;
import org.quorate.spi.fence.AgentAnswer.Power;

@Tag("slow")
class PowerTest extends WithBmc {
    @ParameterizedTest
    @EnumSource
    void eachModelIsSwitchedInASession(BmcModel model) throws Exception {
        bmc.close();
        bmc = new RedfishMock(model);
        assertThat(run(OFF, pinned(bmc))).isEqualTo(new Done());
        assertThat(run(STATUS, pinned(bmc))).isEqualTo(new Power(false));
        assertThat(run(ON, pinned(bmc))).isEqualTo(new Done());
        assertThat(bmc.system().resets()).containsExactly("ForceOff", "On");
        assertThat(bmc.requests())
                .allMatch(request -> request.header("Authorization").isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"PoweringOff", "PoweringOn", "Paused", "Unknown"})
    void onlyOffCountsAsOff(String state) throws Exception {
        bmc.system().setState(state);
        assertThat(run(STATUS, pinned(bmc))).isEqualTo(new Power(true));
        assertThat(run(OFF, pinned(bmc))).isEqualTo(new Done());
        assertThat(bmc.system().resets()).containsExactly("ForceOff");
    }

    @Test
    void offWaitsForTheEndOfTheTransition() throws Exception {
        bmc.system().setTransitionReads(2);
        assertThat(run(OFF, pinned(bmc))).isEqualTo(new Done());
        assertThat(bmc.system().isOn()).isFalse();
        assertThat(bmc.system().resets()).containsExactly("ForceOff");
    }

    @Test
    void onWaitsUntilAShutdownIsComplete() throws Exception {
        bmc.system().setState("PoweringOff", "Off");
        assertThat(run(ON, pinned(bmc))).isEqualTo(new Done());
        assertThat(bmc.requests().stream().takeWhile(RESET.negate()).filter(READ))
                .hasSize(2);
        assertThat(bmc.system().resets()).containsExactly("On");
    }

    @Test
    void aResetThatIsRefusedDuringATransitionIsRepeated() throws Exception {
        bmc.system().setState("PoweringOn", "On");
        answerFirst(1, RESET, new Response(409, Map.of(), ""));
        assertThat(run(OFF, pinned(bmc))).isEqualTo(new Done());
        assertThat(bmc.system().isOn()).isFalse();
    }

    @Test
    void onIsRepeatedWhileTheSystemSettles() throws Exception {
        bmc.system().setState("Off");
        answerFirst(3, RESET, new Response(400, Map.of(), """
                {"error": {"@Message.ExtendedInfo": [{"MessageId": "iLO.2.15.InvalidOperationForSystemState"}]}}"""));
        assertThat(run(ON, pinned(bmc))).isEqualTo(new Done());
        assertThat(bmc.system().isOn()).isTrue();
    }

    @Test
    void serverErrorsAndLostConnectionsAreWaitedOut() throws Exception {
        answerFirst(2, _ -> true, new Response(500, Map.of("Retry-After", "0"), ""));
        assertThat(run(OFF, pinned(bmc))).isEqualTo(new Done());
        answerFirst(2, RESET, Response.DISCONNECT);
        assertThat(run(ON, pinned(bmc))).isEqualTo(new Done());
    }

    @Test
    void aRequestWithoutAnAnswerIsRepeated() throws Exception {
        answerFirst(1, _ -> true, Response.NONE);
        assertThat(new RedfishAgent().run(OFF, pinned(bmc), Duration.ofSeconds(18)))
                .isEqualTo(new Done());
    }

    @Test
    void aRefusalIsHarmlessIfTheSystemIsOffByThen() throws Exception {
        bmc.system().setState("On", "Off");
        assertThat(run(OFF, pinned(bmc))).isEqualTo(new Done());
        assertThat(bmc.requests()).anyMatch(RESET);
    }

    @Test
    void aRefusedResetFailsWithTheMessageOfTheBmc() throws Exception {
        answer(
                RESET,
                new Response(
                        400, Map.of(), "{\"error\": {\"message\": \"locked\\nfor " + RedfishMock.PASSWORD + "\"}}"));
        assertThat(failure(pinned(bmc))).endsWith("ComputerSystem.Reset failed with HTTP 400 (locked for ***)");
    }

    @Test
    void aServerErrorAfterTheResetIsWaitedOut() throws Exception {
        answerFirst(1, READ.and(_ -> !bmc.system().isOn()), new Response(500, Map.of(), ""));
        assertThat(run(OFF, pinned(bmc))).isEqualTo(new Done());
    }

    @ParameterizedTest
    @EnumSource(names = {"ILO5", "OPENBMC"})
    void onlyOfferedResetTypesAreSent(BmcModel model) throws Exception {
        bmc.close();
        bmc = new RedfishMock(model);
        bmc.system().setResetTypes("ForceOn", "PowerCycle");
        assertThat(failure(pinned(bmc))).contains("does not offer the reset type ForceOff (only ForceOn, PowerCycle)");
        bmc.system().setState("Off");
        assertThat(run(ON, pinned(bmc))).isEqualTo(new Done());
        assertThat(bmc.system().resets()).containsExactly("ForceOn");
    }

    @Test
    void oneOfSeveralSystemsMustBeChosen() throws Exception {
        var second = bmc.addSystem("2");
        assertThat(failure(pinned(bmc))).endsWith("set systems_uri to one of " + SYSTEM + ", " + second.path());
        assertThat(failure(parameters(bmc, "ssl_insecure=1")))
                .as("not left to the program")
                .contains("several systems");
        assertThat(failure(pinned(bmc, "systems_uri=/redfish/v1/Systems/3"))).contains("HTTP 404", "systems_uri");
        assertThat(bmc.requests()).noneMatch(RESET);

        assertThat(run(OFF, pinned(bmc, "systems_uri=" + SYSTEM))).isEqualTo(new Done());
        assertThat(bmc.system().isOn()).isFalse();
        assertThat(second.isOn()).isTrue();
    }

    @Test
    void aFurtherPageCountsAsSeveralSystems() throws Exception {
        answer(
                request -> request.path().endsWith("/Systems"),
                Response.ok(
                        "{\"Members\": [{\"@odata.id\": \"" + SYSTEM + "\"}], \"Members@odata.nextLink\": \"/more\"}"));
        assertThat(failure(pinned(bmc))).contains("several systems");
    }
}
