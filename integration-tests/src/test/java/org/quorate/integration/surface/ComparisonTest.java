package org.quorate.integration.surface;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the rules by which recordings are compared, without a node. */
class ComparisonTest {
    private static final String CORRECTION = """
            release: 0.1.0
            reason: a reason
            changelog: a phrase
            pattern: GET /* => status 500 -> 404
            """;

    private static Recording reply(int status, String body) {
        var facts = new TreeMap<>(Shape.of(Shape.json(body).orElseThrow(), List.of()));
        facts.put(Recording.STATUS, Integer.toString(status));
        var recording = new Recording();
        recording.put("file", "GET /x", facts);
        return recording;
    }

    private static List<String> differences(String before, String after) {
        return Difference.between(reply(200, before), reply(200, after)).stream()
                .map(Difference::toString)
                .toList();
    }

    private static Releases releases(String corrections, Recording first, Recording second) {
        return new Releases(
                new TreeMap<>(Map.of(Version.parse("0.1.0"), first, Version.parse("0.2.0"), second)),
                Correction.parse(corrections));
    }

    @Test
    void otherValuesAndAddedFieldsAreCompatible() {
        assertThat(differences("{\"a\":1,\"b\":null,\"c\":[]}", "{\"a\":2.5,\"b\":\"x\",\"c\":[1],\"d\":true}"))
                .isEmpty();
    }

    @Test
    void aMissingFieldOrAnotherTypeIsADifference() {
        assertThat(differences(
                        "[{\"a\":1},{\"b\":{\"c\":1},\"d\":null,\"e\":1}]", "[{\"a\":\"1\",\"b\":1,\"e\":null}]"))
                .containsExactly(
                        "GET /x => reply[].a number -> string",
                        "GET /x => reply[].b object -> number",
                        "GET /x => reply[].d null -> missing",
                        "GET /x => reply[].e number -> null");
    }

    @Test
    void aRemovedProbeIsADifference() {
        assertThat(Difference.between(reply(200, "1"), new Recording()))
                .map(Difference::toString)
                .containsExactly("GET /x => entry -> missing");
    }

    @Test
    void onlyAWholeLineOrOutputCountsAsJson() {
        assertThat(Shape.json("progress\n{\"a\":1}\n")).isPresent();
        assertThat(Shape.json("{\n\"a\":1\n}\n")).isPresent();
        assertThat(Shape.json("1 node")).isEmpty();
        assertThat(Shape.json("")).isEmpty();
    }

    @Test
    void aCorrectionPermitsADifferenceOnlyFromItsRelease() {
        var corrected = releases(CORRECTION, reply(500, "1"), reply(404, "1"));
        assertThat(corrected.breaks(reply(404, "1"))).isEmpty();
        assertThat(corrected.unusedCorrections(reply(404, "1"))).isEmpty();
        assertThat(corrected.breaks(reply(500, "1"))).containsExactly("0.2.0/file: GET /x => status 404 -> 500");
        assertThat(corrected.unusedCorrections(reply(500, "1"))).hasSize(1);
        assertThat(releases(CORRECTION, reply(500, "1"), reply(500, "1")).breaks(reply(404, "1")))
                .containsExactly("0.2.0/file: GET /x => status 500 -> 404");
    }

    @Test
    void whereAReleaseBrokeAnEarlierOneTheEarlierOneCounts() {
        var broken = releases("", reply(200, "{\"a\":1}"), reply(400, "{\"message\":\"x\"}"));
        assertThat(broken.breaks(reply(200, "{\"a\":1}"))).isEmpty();
        assertThat(broken.breaks(reply(400, "{\"message\":\"x\"}")))
                .containsExactly("0.1.0/file: GET /x => status 200 -> 400");
    }

    @Test
    void aCorrectionNeedsAReason() {
        assertThatThrownBy(() -> Correction.parse(CORRECTION.replace("a reason", "")))
                .hasMessageContaining("'reason'");
    }

    @Test
    void aRecordingSurvivesItsFileFormat(@TempDir Path directory) throws IOException {
        var recording =
                reply(200, "{\"a.b\":[{\"ocf:web\":1,\"x=y\":null,\"two words\":\"\"}],\"" + "c".repeat(150) + "\":1}");
        recording.put("file", "$ pvecm add", Map.of("--force", ""));
        recording.write(directory);
        assertThat(Recording.read(directory).entries("file")).isEqualTo(recording.entries("file"));
    }

    @Test
    void aCommandOrRouteWithoutProbesIsAGap() {
        var probes = Probe.parse(
                "file",
                List.of(
                        "ok GET /nodes/n1/time",
                        "refuse GET /nodes/n1/time :: as anonymous",
                        "ok > qm:stopall",
                        "no-refusal > qm:stopall :: because it has none",
                        "no-success GET /nodes/{node}/time :: because it was hard",
                        "forwards $ qm :: because it does"));
        var recording = new Recording();
        probes.forEach(probe -> recording.put("file", probe.key(), Map.of()));
        List.of("GET /nodes/{node}/time", "GET /nodes/{node}", "> qm:stopall", "$ qm stopall", "> qm:stop")
                .forEach(subject -> recording.put(Inventory.FILE, subject, Map.of()));
        var coverage = new Coverage(probes, recording);
        assertThat(coverage.gaps())
                .containsExactly(
                        "no success: > qm:stop",
                        "no refusal: > qm:stop",
                        "no success: GET /nodes/{node}",
                        "no refusal: GET /nodes/{node}");
        assertThat(coverage.needlessOmissions()).containsExactly("GET /nodes/{node}/time");
    }

    @Test
    void aNewCommandIsCoveredOnlyIfEachOfItsOperationsHasAProbedBinding() {
        var bindings = new Bindings(
                Map.of(
                        "GET /tokens",
                        "list",
                        "> user:token list",
                        "list",
                        "> user:token add",
                        "add",
                        "> old:list",
                        "list",
                        "> new:list",
                        "list"),
                Set.of("> old:list"));

        assertThat(List.of("> new:list", "> old:list", "> user:token", "> gogo:echo"))
                .filteredOn(subject -> bindings.cover(subject, "GET /tokens"::equals))
                .containsExactly("> new:list");
    }
}
