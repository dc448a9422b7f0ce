package org.quorate.rest.resource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.pve.formats.Digest;
import org.quorate.pve.formats.FormatException;
import org.quorate.rest.edit.DigestParameter;
import org.quorate.rest.edit.UpdateParameters;
import org.quorate.rest.response.ApiException;
import org.quorate.rest.response.ResponseBody;

class DatacenterOptionsTest {
    private static final String SITE = """
            # Notes of the site
            ha: shutdown_policy=migrate
            migration: secure,network=192.0.2.0/24
            next-id: lower=200,upper=299
            max_workers: 4
            """;

    private static String changed(String file, Map<String, String> values, String delete) throws FormatException {
        return new String(
                DatacenterOptions.changed(
                        file.getBytes(UTF_8), DatacenterOptions.validated(values), UpdateParameters.of(null, delete)),
                UTF_8);
    }

    private static Map<String, String> errors(Map<String, String> values, String delete) {
        var failure = catchThrowableOfType(ApiException.class, () -> changed(SITE, values, delete));
        return ((ResponseBody) failure.getResponse().getEntity()).errors();
    }

    @Test
    void propertyStringsAreObjectsWithNumbers() {
        for (var text : List.of(SITE, "\uFEFF" + SITE, SITE.replace("\n", "\r\n"), SITE.strip())) {
            assertThat(DatacenterOptions.read(text.getBytes(UTF_8)))
                    .isEqualTo(Map.of(
                            "description", " Notes of the site\n",
                            "ha", Map.of("shutdown_policy", "migrate"),
                            "migration", Map.of("type", "secure", "network", "192.0.2.0/24"),
                            "next-id", Map.of("lower", 200L, "upper", 299L),
                            "max_workers", 4L,
                            "digest", Digest.of(text.getBytes(UTF_8))));
        }
    }

    @Test
    void aChangeKeepsTheOtherLines() throws FormatException {
        assertThat(changed(
                        SITE + "typo: 1\n",
                        Map.of("registered-tags", "a,b", "migration_unsecure", "true"),
                        "max_workers,typo"))
                .isEqualTo(SITE.replace("max_workers: 4\n", "migration_unsecure: 1\nregistered-tags: a;b\n"));
    }

    @Test
    void theDescriptionReplacesTheComments() throws FormatException {
        var text = changed("\uFEFF#old\r\nkeyboard:  de\r\n", Map.of("description", "Z\u00fcrich\nha: x"), "");
        assertThat(text).isEqualTo("\uFEFF#Z%C3%BCrich\r\n#ha%3A x\r\nkeyboard:  de\r\n");
        assertThat(DatacenterOptions.read(text.getBytes(UTF_8))).containsEntry("description", "Z\u00fcrich\nha: x\n");
        assertThat(changed(SITE, Map.of(), "description")).startsWith("ha: ");
    }

    @Test
    void eachMistakeNamesItsParameter() {
        assertThat(errors(Map.of("ha", "shutdown_policy=never", "keybord", "de", "consent-text", "a\nb"), ""))
                .containsOnlyKeys("ha", "keybord", "consent-text");
        assertThat(errors(Map.of("next-id", "lower=300,upper=200"), "")).containsOnlyKeys("next-id");
    }

    @Test
    void deleteAcceptsWhatRelease010Accepted() throws FormatException {
        assertThat(changed("keyboard: fr\n", Map.of(), "absent")).isEqualTo("keyboard: fr\n");
        assertThat(changed("keyboard: fr\n", Map.of("keyboard", "de"), "keyboard"))
                .isEqualTo("keyboard: de\n");
    }

    @Test
    void anotherDigestIsRefused() {
        byte[] content = SITE.getBytes(UTF_8);
        var digest = DigestParameter.of(Digest.of(content));
        digest.check("datacenter.cfg", content);
        assertThatThrownBy(() -> digest.check("datacenter.cfg", new byte[0]))
                .hasMessageContaining("has another digest");
    }
}
