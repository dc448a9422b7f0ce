package org.quorate.rest.request;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ws.rs.core.MediaType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RequestBodyTest {
    private static Map<String, List<String>> read(MediaType type, String body) throws IOException {
        return RequestBody.parameters(
                type, new ByteArrayInputStream(body.getBytes(UTF_8)), RequestLimits.MAX_BODY_BYTES);
    }

    @Test
    void formAndJsonSayTheSame() throws Exception {
        var form = read(MediaType.APPLICATION_FORM_URLENCODED_TYPE, "a=x+%C3%A4&b=1&c=1&c=2&d");
        var json = read(MediaType.APPLICATION_JSON_TYPE, "{\"a\":\"x ä\",\"b\":1,\"c\":[1,2],\"d\":\"\",\"e\":null}");
        assertThat(form)
                .containsEntry("a", List.of("x ä"))
                .containsEntry("b", List.of("1"))
                .containsEntry("c", List.of("1", "2"))
                .containsEntry("d", List.of(""));
        form.forEach((name, value) -> assertThat(json).containsEntry(name, value));
        assertThat(read(MediaType.APPLICATION_JSON_TYPE, "")).isEmpty();
    }

    @Test
    void whatIsWrittenIsReadBack() throws Exception {
        var parameters = Map.of("a&b", List.of("x=y&z"), "c", List.of("ä +%", ""));
        var form = new String(RequestBody.form(parameters), UTF_8);
        assertThat(read(MediaType.APPLICATION_FORM_URLENCODED_TYPE, form)).isEqualTo(parameters);
    }

    @Test
    void jsonIsReadInEachUnicodeEncodingWithOrWithoutAByteOrderMark() throws Exception {
        for (var charset : List.of("UTF-8", "UTF-16BE", "UTF-16LE", "UTF-32BE", "UTF-32LE")) {
            for (var mark : List.of("", "\uFEFF")) {
                var body = new ByteArrayInputStream((mark + "{\"a\":\"ä\"}").getBytes(charset));
                assertThat(RequestBody.parameters(MediaType.APPLICATION_JSON_TYPE, body, 100))
                        .as(charset)
                        .isEqualTo(Map.of("a", List.of("ä")));
            }
        }
    }

    @Test
    void aBodyMayReachEachLimit() throws Exception {
        assertThat(read(MediaType.APPLICATION_FORM_URLENCODED_TYPE, "a=1&".repeat(999) + "a=1")
                        .get("a"))
                .hasSize(1000);
        assertThat(read(MediaType.APPLICATION_JSON_TYPE, "{\"a\":[" + "1,".repeat(998) + "1]}")
                        .get("a"))
                .hasSize(999);
        assertThat(read(
                        MediaType.APPLICATION_JSON_TYPE,
                        "{\"a\":" + "[".repeat(31) + "9".repeat(100) + "]".repeat(31) + "}"))
                .containsEntry("a", List.of("9".repeat(100)));
    }
}
