package org.quorate.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AnswerTest {
    private static final Map<String, byte[]> FILES = Map.of(
            "/index.html", "page".getBytes(UTF_8),
            "/views/log.mjs", "script".getBytes(UTF_8));

    @ParameterizedTest
    @CsvSource({"/, text/html;charset=UTF-8, page", "/views/log.mjs, text/javascript;charset=UTF-8, script"})
    void aFileComesWithItsType(String path, String type, String content) {
        var answer = Answer.to("GET", path, FILES);
        assertThat(answer.status()).isEqualTo(Answer.GOOD);
        assertThat(answer.headers()).containsEntry("Content-Type", type);
        assertThat(answer.body()).asString().isEqualTo(content);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/views", "/views/", "/../page/index.html", "//index.html", "/OSGI-INF", "/api2/json/version"})
    void thereIsNothingElse(String path) {
        assertThat(Answer.to("GET", path, FILES).status()).isEqualTo(Answer.MISSING);
    }

    @Test
    void nothingCanBeChanged() {
        assertThat(Answer.to("HEAD", "/", FILES).status()).isEqualTo(Answer.GOOD);
        var refused = Answer.to("POST", "/", FILES);
        assertThat(refused.status()).isEqualTo(Answer.NOT_ALLOWED);
        assertThat(refused.headers()).containsEntry("Allow", "GET, HEAD");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/nothing"})
    void eachAnswerSaysWhatThePageMayDo(String path) {
        assertThat(Answer.to("GET", path, FILES).headers())
                .containsEntry("X-Content-Type-Options", "nosniff")
                .containsEntry("Referrer-Policy", "no-referrer")
                .containsEntry("Cache-Control", "no-cache")
                .hasEntrySatisfying(
                        "Content-Security-Policy",
                        policy -> assertThat(policy)
                                .startsWith("default-src 'none'; script-src 'self'; style-src 'self'")
                                .doesNotContain("unsafe"));
    }
}
