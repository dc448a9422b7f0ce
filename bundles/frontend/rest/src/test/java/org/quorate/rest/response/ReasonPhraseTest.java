package org.quorate.rest.response;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReasonPhraseTest {
    @Test
    void itHasTheMessageAndTheParameterErrors() {
        assertThat(ReasonPhrase.of(new ResponseBody(null, "Failed.", Map.of("port", "is required"))))
                .hasValue("Failed. port: is required");
    }

    @Test
    void itIsOneBoundedLineOfAscii() {
        assertThat(ReasonPhrase.of(new ResponseBody(null, "a\r\nX: \u00e4\u010a\0", Map.of())))
                .hasValue("a X: ???");
        assertThat(ReasonPhrase.of(new ResponseBody(null, "x".repeat(4000), Map.of()))
                        .orElseThrow())
                .hasSize(ReasonPhrase.MAX_CHARS)
                .endsWith("...");
    }

    @Test
    void itComesFromTheBodyOfAForwardedError() {
        var json = "{\"data\":null,\"message\":\"Failed.\",\"errors\":{\"a\":\"bad\"}}";
        assertThat(ReasonPhrase.of(new ForwardedBody(json.getBytes(UTF_8)))).hasValue("Failed. a: bad");
        for (var other : List.of("", "<html>", "[]", "{}")) {
            assertThat(ReasonPhrase.of(new ForwardedBody(other.getBytes(UTF_8))))
                    .isEmpty();
        }
    }
}
