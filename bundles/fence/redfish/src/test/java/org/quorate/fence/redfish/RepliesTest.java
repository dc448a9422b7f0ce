package org.quorate.fence.redfish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.fence.redfish.Devices.failure;
import static org.quorate.fence.redfish.Devices.parameters;
import static org.quorate.fence.redfish.Devices.pinned;
import static org.quorate.fence.redfish.Devices.run;
import static org.quorate.spi.fence.AgentAction.OFF;
import static org.quorate.spi.fence.AgentAction.STATUS;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.plugin.kit.redfish.BmcModel;
import org.quorate.plugin.kit.redfish.RedfishMock;
import org.quorate.plugin.kit.redfish.RedfishMock.Response;
import org.quorate.plugin.kit.redfish.TestCertificate;
import org.quorate.spi.fence.AgentAnswer.Power;
import org.quorate.spi.fence.FenceAgentException;

class RepliesTest extends WithBmc {
    @Test
    void anotherOriginReceivesNothing() throws Exception {
        // The certificate is the same, so only the origin check protects the credentials.
        var certificate = TestCertificate.selfSigned(RedfishMock.ADDRESS);
        bmc.close();
        bmc = new RedfishMock(BmcModel.ILO5, certificate);
        try (var other = new RedfishMock(BmcModel.ILO5, certificate)) {
            var https = other.origin() + SYSTEM;
            for (var link : List.of(
                    https,
                    https.replace("https:", ""),
                    bmc.origin().replace("https", "http") + SYSTEM,
                    bmc.origin() + "@" + https.replace("https://", ""))) {
                answer(READ, new Response(307, Map.of("Location", link), ""));
                assertThat(failure(pinned(bmc))).contains("another server", link);
                answer(READ, Response.ok("""
                    {"PowerState": "On", "Actions": {"#ComputerSystem.Reset": {"target": "%s"}}}""".formatted(link)));
                assertThat(failure(pinned(bmc))).contains("another server", link);
            }
            answer(LOGIN, new Response(307, Map.of("Location", https), ""));
            assertThat(run(STATUS, pinned(bmc))).isEqualTo(new Power(true));
            answer(LOGIN, new Response(201, Map.of("Location", other.origin() + "/session/9"), ""));
            assertThat(run(STATUS, pinned(bmc))).isEqualTo(new Power(true));
            assertThat(bmc.requests().getLast().path()).isEqualTo("/session/9");
            assertThat(other.requests()).isEmpty();
        }
    }

    @Test
    void aRedirectLoopEnds() throws Exception {
        answer(READ, new Response(302, Map.of("Location", SYSTEM), ""));
        assertThat(failure(pinned(bmc))).contains("redirected more than 5 times");
    }

    @Test
    void repliesAreBounded() throws Exception {
        answer(READ, Response.ok("{\"PowerState\": \"Off\"" + " ".repeat(1 << 20) + "}"));
        assertThat(failure(pinned(bmc))).contains("larger than 1 MiB");
        answer(READ, Response.ok("{\"a\":".repeat(100_000)));
        assertThat(failure(pinned(bmc))).contains("not a Redfish resource");
        answer(READ, new Response(400, Map.of(), "{\"error\": {\"message\": \"" + "x".repeat(100_000) + "\"}}"));
        assertThat(failure(pinned(bmc))).hasSizeLessThan(1000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                      | not a Redfish resource
        <html>                  | not a Redfish resource
        []                      | not a Redfish resource
        {"PowerState": "Off"    | not a Redfish resource
        {"a": 1e99999999999}    | not a Redfish resource
        {}                      | reports no PowerState
        {"PowerState": null}    | reports no PowerState
        {"PowerState": 0}       | reports no PowerState
        {"PowerState": "On"}    | has no action ComputerSystem.Reset
        """)
    void aMalformedSystemIsNeverOff(String body, String message) throws Exception {
        answer(READ, Response.ok(body));
        assertThat(failure(pinned(bmc))).contains(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssl=0",
                "ssl_secure=1",
                "ssl_insecure=maybe",
                "ipport=0",
                "ipport=65536",
                "ip=127.0.0.1/x",
                "systems_uri=1",
                "redfish_uri=redfish"
            })
    void unsupportedValuesAreLeftToTheProgram(String setting) {
        assertThatThrownBy(() -> run(OFF, parameters(bmc, "ssl_insecure=1", setting)))
                .isInstanceOf(FenceAgentException.class)
                .hasMessageContaining(setting.split("=")[0]);
        assertThat(bmc.requests()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"::1", "[::1]"})
    void anIpv6AddressMayHaveBrackets(String address) throws Exception {
        assertThat(new Parameters(Map.of("ip", address)).origin()).hasToString("https://[::1]:443/");
    }
}
