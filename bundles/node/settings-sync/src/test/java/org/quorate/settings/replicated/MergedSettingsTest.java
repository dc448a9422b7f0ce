package org.quorate.settings.replicated;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.settings.replicated.SettingTypes.Described;
import org.quorate.spi.operation.OperationException;

/** Follows values from files and commands to the properties that a component receives. */
class MergedSettingsTest {
    private static final String PUBLIC = "quorate/config/a.json";
    private static final String PRIVATE = "priv/" + PUBLIC;
    private static final Optional<Described> DESCRIBED = Optional.of(new Described(
            "A",
            "a",
            false,
            List.of(
                    new SettingType("port", "", "", Integer.class, 0, List.of("80"), Map.of(), "1", "999", false),
                    new SettingType("hosts", "", "", String.class, 2, List.of(), Map.of(), null, null, false),
                    new SettingType(".pin", "", "", String.class, 0, List.of(), Map.of(), "4", null, true),
                    SettingType.like("token", ""))));
    private static final MergedSettings EMPTY = new MergedSettings("a", DESCRIBED, List.of());

    @TempDir
    Path directory;

    private AcceptedFiles files;

    @BeforeEach
    void open() {
        files = new AcceptedFiles(directory.resolve("copy"));
    }

    private MergedSettings read(Map<String, String> contents) {
        files.update(contents, (_, key, value) -> EMPTY.check(key, value));
        return new MergedSettings("a", DESCRIBED, files.layers("a"));
    }

    @Test
    void aNodePrecedesTheClusterAndAPrivateFileThePublicOne() {
        var merged = read(Map.of(
                PUBLIC,
                "{\"port\": 1, \"pin\": \"first\"}",
                PRIVATE,
                "{\"port\": 2, \".pin\": \"second\"}",
                "nodes/priv/" + PUBLIC,
                "{\"PORT\": 3.0}"));
        assertThat(merged.properties()).isEqualTo(Map.of("port", 3, ".pin", "second"));
        assertThat(merged.notes()).contains(PRIVATE + ": PORT is overridden by nodes/priv/" + PUBLIC);
        assertThat(merged.problems())
                .singleElement()
                .asString()
                .contains("secret pin is readable")
                .doesNotContain("first");
    }

    @Test
    void aBadEditKeepsThePreviousValuesAndIsReportedWithoutTheSecret() {
        read(Map.of(PUBLIC, "\u00ef\u00bb\u00bf// comment\r\n{\t\"port\": 1 }\r\n"));
        for (var bad : List.of(
                "\"pin\": Zq7",
                "\"pin\": \"Zq7\"",
                "\"pin:Integer\": \"Zq7\"",
                "\"pni\": \"Zq7\"",
                "\"pin\": [\"Zq7\"]",
                "\"pin\": null",
                "\"Port\": 3",
                "\"hosts\": [1, 2, 3]",
                "\"\": 1",
                "\"pin\": \"\u00ff\"")) {
            assertThat(read(Map.of(PUBLIC, "{\"port\": 2, " + bad + "}")).properties())
                    .as(bad)
                    .isEqualTo(Map.of("port", 1));
            assertThat(files.problems("a"))
                    .singleElement()
                    .asString()
                    .contains(PUBLIC)
                    .doesNotContain("Zq7");
        }
    }

    @Test
    void valuesForAnotherVersionAreReportedWhileTheOthersApply() {
        var merged = read(Map.of(PRIVATE, "{\"port\": 1000, \"later\": \"Zq7\", \"pin\": \"1234\"}"));
        assertThat(merged.properties()).isEqualTo(Map.of(".pin", "1234"));
        assertThat(merged.problems().toString())
                .contains("later: is unknown", "from 1 to 999")
                .doesNotContain("Zq7");
    }

    @Test
    void theCopyOnDiskServesARestartAndADamagedOneIsDiscarded() throws IOException {
        read(Map.of(PRIVATE, "{\"pin\": \"\u00c3\u00a4 // /* \\\\\"}"));
        files.save();
        open();
        assertThat(files.layers("a").getFirst().values()).containsEntry("pin", "ä // /* \\");
        Files.writeString(directory.resolve("copy"), "damaged={}");
        open();
        assertThat(files.pids()).isEmpty();
    }

    @Test
    void onlyTheLastWriteOfAChangeHasAnEffect() throws BadSettingsException {
        var before = new SettingsChange.Stored(
                SettingsFile.object(
                        "{\"port:Integer\": 1, \"pin\": \"1234\", \"x.target\": \"(a=b)\"}".getBytes(UTF_8)),
                JsonValue.EMPTY_JSON_OBJECT);
        var steps = new SettingsChange(Map.of("token", "t"), List.of("PORT")).steps(before, "pin"::equals);
        var unchanged = Map.<String, Object>of("port", 1, ".pin", "1234", "x.target", "(a=b)");
        assertThat(steps.stream()
                        .map(step -> read(Map.of(
                                        PUBLIC,
                                        step.open().toString(),
                                        PRIVATE,
                                        step.hidden().toString()))
                                .properties()))
                .isEqualTo(List.of(unchanged, unchanged, Map.of("token", "t", ".pin", "1234", "x.target", "(a=b)")));
        assertThat(steps.getLast().open()).containsOnlyKeys("x.target");
    }

    @Test
    void anyTextSurvivesStorage() {
        for (var text : List.of("ends with \\", "a\\\" // b", "http://x/*y*/", "${a}\r\n\t=,", " 007 ")) {
            var stored = new SettingsChange(new TreeMap<>(Map.of(".pin", text, "token", text + "//x")), List.of())
                    .steps(
                            new SettingsChange.Stored(JsonValue.EMPTY_JSON_OBJECT, JsonValue.EMPTY_JSON_OBJECT),
                            _ -> false)
                    .getLast();
            assertThat(read(Map.of(PRIVATE, LocalSettingsFile.format(stored.hidden())))
                            .properties())
                    .isEqualTo(Map.of(".pin", text, "token", text + "//x"));
        }
    }

    @Test
    void severalSecretsTakeALineEachAndStayOutOfTheAuditLog() {
        var assignments = new Assignments(EMPTY, false);
        assignments.addPair("port=7", true);
        assignments.addSecrets(List.of("pin", "token"), "0815\r\nZq7\r\n");
        assertThat(assignments.change(List.of()).set()).isEqualTo(Map.of("port", 7, ".pin", "0815", "token", "Zq7"));
        assertThat(assignments.summary()).isEqualTo(" .pin=*** port=7 token=***");
    }

    @Test
    void allMistakesOfACallAreReportedTogether() {
        var assignments = new Assignments(EMPTY, true);
        List.of("Zq7", "pin=Zq7x", "new.password=Zq7", "port=0", "a=1", "a=2", "b=1")
                .forEach(pair -> assignments.addPair(pair, true));
        assignments.addSecrets(List.of("hosts"), "Zq7");
        assignments.addSecrets(List.of("token"), "\n");
        assertThatThrownBy(() -> assignments.change(List.of("b")))
                .isInstanceOfSatisfying(
                        OperationException.class,
                        e -> assertThat(e.errors())
                                .containsOnlyKeys("set", "pin", "new.password", "port", "a", "b", "hosts", "secret")
                                .asString()
                                .doesNotContain("Zq7"));
    }
}
