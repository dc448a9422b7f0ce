package org.quorate.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageFilesTest {
    private static final String POLICY = "Content-Security-Policy";

    private final PageFiles page = new PageFiles(
            Map.of(
                    "/index.html", "CSP_NONCE".getBytes(UTF_8),
                    "/assets/log-1a2b.js", "script".getBytes(UTF_8)),
            path -> Optional.of("panel".getBytes(UTF_8)).filter(_ -> path.equals("/panels/12ab/main.js")));

    @Test
    void anAssetHasItsTypeAndMayBeCached() {
        var response = page.respond("GET", "/assets/log-1a2b.js");
        assertThat(response.status()).isEqualTo(Response.OK);
        assertThat(response.headers())
                .containsEntry("Content-Type", "text/javascript;charset=UTF-8")
                .containsEntry("Cache-Control", "max-age=31536000, immutable");
        assertThat(response.body()).asString().isEqualTo("script");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/index.html"})
    void eachPageHasItsOwnNonceForStylesOnly(String path) {
        var response = page.respond("GET", path);
        var nonce = new String(response.body(), UTF_8);
        assertThat(response.headers().get(POLICY))
                .contains("script-src 'self'; style-src 'self' 'nonce-" + nonce + "';");
        assertThat(page.respond("GET", path).body()).asString().isNotEqualTo(nonce);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/assets", "/assets/", "/../page/index.html", "//index.html", "/OSGI-INF", "/api2/json/version"})
    void otherPathsAreNotFound(String path) {
        assertThat(page.respond("GET", path).status()).isEqualTo(Response.NOT_FOUND);
    }

    @Test
    void aPanelsFileIsServedLikeAnAsset() {
        var response = page.respond("GET", "/panels/12ab/main.js");
        assertThat(response.body()).asString().isEqualTo("panel");
        assertThat(response.headers())
                .isEqualTo(page.respond("GET", "/assets/log-1a2b.js").headers());
        assertThat(page.respond("GET", "/panels/12ab/other.js").status()).isEqualTo(Response.NOT_FOUND);
    }

    @Test
    void onlyReadsAreAllowed() {
        assertThat(page.respond("HEAD", "/").status()).isEqualTo(Response.OK);
        var refused = page.respond("POST", "/");
        assertThat(refused.status()).isEqualTo(Response.NOT_ALLOWED);
        assertThat(refused.headers()).containsEntry("Allow", "GET, HEAD");
    }

    @Test
    void aBuildWithoutThePageNamesTheRemedy() {
        assertThat(new PageFiles(Map.of(), _ -> Optional.empty())
                        .respond("GET", "/")
                        .body())
                .asString()
                .contains("Install Node.js");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/nothing"})
    void everyResponseHasTheSecurityHeaders(String path) {
        var headers = page.respond("GET", path).headers();
        assertThat(headers)
                .containsEntry("X-Content-Type-Options", "nosniff")
                .containsEntry("Referrer-Policy", "no-referrer")
                .containsEntry("Cache-Control", "no-cache");
        assertThat(headers.get(POLICY))
                .startsWith("default-src 'none'; script-src 'self'; style-src 'self'")
                .contains("require-trusted-types-for 'script'")
                .doesNotContain("unsafe");
    }
}
