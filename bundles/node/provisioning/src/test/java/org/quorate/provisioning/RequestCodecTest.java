package org.quorate.provisioning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestCodecTest {
    private static final NodeSpec FULL = new NodeSpec(
            Optional.of("n1"),
            OptionalInt.of(7),
            2,
            new TreeMap<>(Map.of(0, new Link("10.0.0.1", 0), 3, new Link("fe80::1%eth0", 20))));
    private static final NodeSpec DEFAULTS = new NodeSpec(Optional.empty(), OptionalInt.empty(), 1, new TreeMap<>());

    @Test
    void theOptionsOfAJoinSurvive() throws ProvisioningException {
        var join = new JoinRequest("a", DEFAULTS, Optional.empty(), new Credentials(Credentials.Method.SSH, ""), false);
        for (var options : new JoinOptions[] {new JoinOptions(true, false), new JoinOptions(false, true)}) {
            assertThat(RequestCodec.decodeOptions(RequestCodec.encode(join, options)))
                    .isEqualTo(options);
        }
    }

    @Test
    void everyRequestSurvivesAsOneLine() throws ProvisioningException {
        for (var request : List.of(
                new CreateRequest("c", FULL, 650, "active"),
                new JoinRequest(
                        "a:1",
                        FULL,
                        Optional.of("AB:CD"),
                        new Credentials(Credentials.Method.PASSWORD, "--\"ä\n\\"),
                        true),
                new JoinRequest("a", DEFAULTS, Optional.empty(), new Credentials(Credentials.Method.SSH, ""), false),
                new LeaveRequest(Optional.of("n1"), true, false, false),
                new LeaveRequest(Optional.empty(), false, true, false))) {
            var text = RequestCodec.encode(request);
            assertThat(text).hasLineCount(1);
            assertThat(RequestCodec.decode(text + "\n")).isEqualTo(request);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "hunter2", "[]", "{}", "{\"type\":\"hunter2\"}", "{\"type\":\"join\",\"secret\":\"hunter2\"}"
            })
    void otherInputIsRefusedWithoutBeingQuoted(String text) {
        assertThatThrownBy(() -> RequestCodec.decode(text))
                .isInstanceOf(ProvisioningException.class)
                .hasMessageContaining("not a provisioning request")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void aRequestDoesNotPrintItsSecret() {
        var request = new JoinRequest(
                "a", DEFAULTS, Optional.empty(), new Credentials(Credentials.Method.TOKEN, "hunter2"), false);
        assertThat(request.toString()).contains("TOKEN").doesNotContain("hunter2");
    }
}
