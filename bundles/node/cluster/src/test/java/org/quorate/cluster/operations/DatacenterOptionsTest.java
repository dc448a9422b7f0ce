package org.quorate.cluster.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import jakarta.json.spi.JsonProvider;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.Digest;
import org.quorate.pve.formats.FormatException;
import org.quorate.spi.operation.OperationException;

class DatacenterOptionsTest {
    private static final String SITE = """
            # Notes of the site
            ha: shutdown_policy=migrate
            migration: secure,network=192.0.2.0/24
            next-id: lower=200,upper=299
            max_workers: 4
            """;

    private static String changed(String file, Map<String, String> values, String delete) throws FormatException {
        byte[] content = file.getBytes(UTF_8);
        var change = OptionChange.of(values, content);
        return new String(
                DatacenterOptions.changed(content, change.values(), new UpdateParameters(DigestParameter.ANY, delete)),
                UTF_8);
    }

    /** Encodes the reply of GET as the parameters of PUT, without the digest, which the route declares. */
    private static Map<String, String> sentBack(String file, Function<Map<?, ?>, String> objectEncoding) {
        var parameters = new TreeMap<String, String>();
        DatacenterOptions.read(file.getBytes(UTF_8))
                .forEach((key, value) -> parameters.put(
                        key,
                        switch (value) {
                            case Map<?, ?> object -> objectEncoding.apply(object);
                            case List<?> list ->
                                list.stream().map(String::valueOf).collect(joining(","));
                            default -> value.toString();
                        }));
        parameters.remove("digest");
        return parameters;
    }

    private static String json(Map<?, ?> object) {
        var members = new TreeMap<String, Object>();
        object.forEach((key, value) -> members.put(key.toString(), value));
        return JsonProvider.provider().createObjectBuilder(members).build().toString();
    }

    private static String names(Map<?, ?> object) {
        return object.keySet().stream().map(String::valueOf).collect(joining(","));
    }

    private static Map<String, String> errors(Map<String, String> values, String delete) {
        var failure = catchThrowableOfType(OperationException.class, () -> changed(SITE, values, delete));
        return failure.errors();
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
        assertThat(errors(Map.of("ha", "shutdown policy", "keybord", "de", "consent-text", "a\nb"), ""))
                .containsOnlyKeys("ha", "keybord", "consent-text");
        assertThat(errors(Map.of("crs", "ha=never", "console", "No VNC", "next-id", "lower=x"), ""))
                .containsOnlyKeys("crs", "console", "next-id");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "console novnc",
                "ha shutdown_policy=never",
                "ha shutdown_policy=migrate,unknown=1",
                "ha freeze",
                "migration type=fast",
                "migration secure,network=storage",
                "next-id lower=1,lower=2",
                "next-id lower=300,upper=200",
                "next-id upper=50"
            })
    void aValueThatRelease010AcceptedIsStoredWithAWarning(String key, String value) throws FormatException {
        assertThat(changed("", Map.of(key, value), "")).isEqualTo(key + ": " + value + "\n");
        assertThat(OptionChange.of(Map.of(key, value), new byte[0]).warnings())
                .singleElement()
                .asString()
                .startsWith(key);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "keyboard xx-yyy",
                "language xx_Yy",
                "console html5",
                "email_from a@b",
                "http_proxy https://x",
                "mac_prefix bC:24:11",
                "max_workers 9999",
                "migration insecure,network=192.0.2.0/24",
                "ha shutdown_policy=freeze",
                "next-id upper=999999999,lower=0"
            })
    void aValidValueCausesNoWarning(String key, String value) {
        assertThat(OptionChange.of(Map.of(key, value), new byte[0]))
                .isEqualTo(new OptionChange(Map.of(key, value), List.of()));
    }

    @Test
    void invalidValuesAreReturnedWithTheTypeOfTheirOption() {
        assertThat(DatacenterOptions.read(
                        "console: novnc\nha: shutdown_policy=never,x\nmigration: fast\nmax_workers: x\n"
                                .getBytes(UTF_8)))
                .containsEntry("console", "novnc")
                .containsEntry("ha", Map.of("shutdown_policy", "never"))
                .containsEntry("migration", Map.of("type", "fast"))
                .doesNotContainKey("max_workers");
    }

    @Test
    void theReplyOfGetCanBeSentBack() throws FormatException {
        var valid = SITE + """
                crs: ha=static,ha-auto-rebalance-threshold=0.25
                registered-tags: a;b
                user-tag-access: user-allow=list,user-allow-list=a;b
                bwlimit: move=10
                """;
        var invalid = "console: novnc\nha: x,shutdown_policy=never\nnext-id: lower=1,lower=2\ntypo: 1\nkeyboard: DE\n";
        for (var file : List.of(valid, invalid)) {
            assertThat(changed(file, sentBack(file, DatacenterOptionsTest::json), ""))
                    .isEqualTo(file);
            assertThat(changed(file, sentBack(file, DatacenterOptionsTest::names), ""))
                    .isEqualTo(file);
        }
        var copy = changed("", sentBack(valid, DatacenterOptionsTest::json), "");
        assertThat(sentBack(copy, DatacenterOptionsTest::json)).isEqualTo(sentBack(valid, DatacenterOptionsTest::json));
    }

    @Test
    void anObjectBecomesAPropertyString() throws FormatException {
        assertThat(changed(SITE, Map.of("ha", "{\"shutdown_policy\": \"freeze\"}", "next-id", "{}"), ""))
                .contains("ha: shutdown_policy=freeze\n")
                .doesNotContain("next-id");
        assertThat(changed("", Map.of("registered-tags", "[\"a\", \"b\"]"), "")).isEqualTo("registered-tags: a;b\n");
        Map.of("webauthn", "{\"id\": \"a,rp=b\"}", "ha", "{\"shutdown_policy\":{}}", "u2f", "{ x")
                .forEach((key, value) ->
                        assertThat(errors(Map.of(key, value), "")).containsOnlyKeys(key));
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
        var digest = new DigestParameter(Digest.of(content));
        digest.check("datacenter.cfg", content);
        assertThatThrownBy(() -> digest.check("datacenter.cfg", new byte[0]))
                .hasMessageContaining("has another digest");
    }
}
