package org.quorate.fence.redfish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.fence.redfish.Devices.failure;
import static org.quorate.fence.redfish.Devices.pinned;
import static org.quorate.fence.redfish.Devices.run;
import static org.quorate.spi.fence.AgentAction.OFF;
import static org.quorate.spi.fence.AgentAction.STATUS;

import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.plugin.kit.redfish.RedfishMock.Request;
import org.quorate.plugin.kit.redfish.RedfishMock.Response;
import org.quorate.spi.fence.AgentAnswer.Done;
import org.quorate.spi.fence.AgentAnswer.Power;
import org.quorate.spi.fence.AgentAnswer.Silent;

@Tag("slow")
class SessionTest extends WithBmc {
    @Test
    void aWrongPasswordIsTriedOnce() throws Exception {
        bmc.setPassword("changed");
        assertThat(failure(pinned(bmc))).contains("HTTP 401", "check the user name and the password");
        assertThat(bmc.requests()).extracting(Request::method).containsExactly("GET", "POST");
    }

    @Test
    void aPasswordMayContainAnyCharacter() throws Exception {
        var password = "a\"b\\c: \u00e4";
        bmc.setPassword(password);
        assertThat(run(OFF, pinned(bmc, "password=" + password))).isEqualTo(new Done());
    }

    @Test
    void withoutAFreeSessionBasicAuthenticationIsUsed() throws Exception {
        bmc.setSessionLimit(0);
        assertThat(run(OFF, pinned(bmc))).isEqualTo(new Done());
    }

    @Test
    void anExpiredSessionIsReplaced() throws Exception {
        bmc.system().onPowerChange(_ -> bmc.expireSessions());
        assertThat(run(OFF, pinned(bmc))).isEqualTo(new Done());
        assertThat(bmc.requests()).filteredOn(LOGIN).hasSize(2);
    }

    @Test
    void aSessionIsReplacedOnlyOnce() throws Exception {
        answer(READ, new Response(401, Map.of(), ""));
        assertThat(failure(pinned(bmc))).contains("HTTP 401");
        assertThat(bmc.requests()).filteredOn(LOGIN).hasSize(2);
    }

    @Test
    void theSessionIsClosedAfterATimeout() throws Exception {
        assertThat(run(STATUS, pinned(bmc))).isEqualTo(new Power(true));
        answer(RESET, Response.NONE);
        assertThat(new RedfishAgent().run(OFF, pinned(bmc), Duration.ofSeconds(2)))
                .isInstanceOf(Silent.class);
        assertThat(bmc.requests().getLast().method()).isEqualTo("DELETE");
    }

    @Test
    void theSessionIsClosedAfterAnInterrupt() {
        var caller = Thread.currentThread();
        answer(
                RESET.and(_ -> {
                    caller.interrupt();
                    return true;
                }),
                Response.NONE);
        assertThatThrownBy(() -> run(OFF, pinned(bmc))).isInstanceOf(InterruptedException.class);
        assertThat(bmc.requests().getLast().method()).isEqualTo("DELETE");
    }

    @Test
    void aBusyBmcIsAskedAgain() throws Exception {
        answerFirst(2, RESET, new Response(503, Map.of("Retry-After", "0"), ""));
        assertThat(run(OFF, pinned(bmc))).isEqualTo(new Done());
        assertThat(bmc.requests()).filteredOn(RESET).hasSize(3);
    }

    @Test
    void aWaitBeyondTheTimeoutLeavesTheTimeToTheNextDevice() throws Exception {
        answer(RESET, new Response(429, Map.of("Retry-After", "600"), ""));
        assertThat(failure(pinned(bmc))).contains("HTTP 429", "busy for another 600 s");
        assertThat(bmc.requests()).filteredOn(RESET).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"7, 7000", "0, 100", "soon, 1000", "-3, 1000", "'Thu, 01 Jan 1970 00:00:35 GMT', 30000"})
    void retryAfterIsSecondsOrADateOnTheClockOfTheBmc(String value, long millis) {
        var headers = HttpHeaders.of(
                Map.of("Retry-After", List.of(value), "Date", List.of("Thu, 01 Jan 1970 00:00:05 GMT")),
                (_, _) -> true);
        assertThat(new Reply("GET /", 503, headers, "").retryAfter()).isEqualTo(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Reset", "Sessions", "Sessions/.+"})
    void aLostConnectionIsSurvived(String end) throws Exception {
        answerFirst(1, request -> request.path().matches(".*" + end), Response.DISCONNECT);
        assertThat(run(OFF, pinned(bmc))).isEqualTo(new Done());
    }
}
