package org.quorate.health.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.health.CheckResult;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.status.ClusterStatus;

/**
 * The findings of one node, and their form as a status value: a JSON object with the array {@code findings}. Later releases may add
 * fields and severities.
 */
record NodeReport(List<Entry> entries) {
    static final String KEY = "quorate-health";

    record Entry(String check, Finding finding, boolean stale) {}

    /** Leaves room for the enclosing object and for the note about omitted findings. */
    private static final int MAX_ENTRIES_BYTES = ClusterStatus.MAX_VALUE_BYTES - 512;

    /** Orders the findings worst first. */
    static NodeReport of(List<CheckResult> results) {
        return new NodeReport(results.stream()
                .flatMap(result ->
                        result.findings().stream().map(finding -> new Entry(result.name(), finding, result.stale())))
                .sorted(Comparator.comparing((Entry entry) -> entry.finding().severity())
                        .reversed())
                .toList());
    }

    /** Replaces the findings that do not fit into a status value with a note. */
    byte[] encode() {
        var array = Json.createArrayBuilder();
        int bytes = 0;
        for (var entry : entries) {
            var object = json(entry);
            bytes += object.toString().getBytes(UTF_8).length + 1;
            if (bytes > MAX_ENTRIES_BYTES) {
                var note = Finding.ofNode(
                        entry.finding().severity(),
                        "the node has more findings than it can send",
                        "run 'quorate doctor' on that node");
                array.add(json(new Entry("health", note, false)));
                break;
            }
            array.add(object);
        }
        return Json.createObjectBuilder()
                .add("findings", array)
                .build()
                .toString()
                .getBytes(UTF_8);
    }

    private static JsonObject json(Entry entry) {
        return Json.createObjectBuilder()
                .add("check", entry.check())
                .add("severity", entry.finding().severity().name())
                .add("cluster", entry.finding().clusterWide())
                .add("message", entry.finding().message())
                .add("remedy", entry.finding().remedy())
                .add("stale", entry.stale())
                .build();
    }

    /** Returns empty if the value is malformed. */
    static Optional<NodeReport> decode(byte[] value) {
        try (var reader = Json.createReader(new StringReader(new String(value, UTF_8)))) {
            return Optional.of(
                    new NodeReport(reader.readObject().getJsonArray("findings").getValuesAs(JsonObject.class).stream()
                            .map(NodeReport::entry)
                            .toList()));
        } catch (RuntimeException _) { // JSON-P reports a missing field and a wrong type with unrelated exceptions
            return Optional.empty();
        }
    }

    private static Entry entry(JsonObject json) {
        var severity = Arrays.stream(Severity.values())
                .filter(known -> known.name().equals(json.getString("severity")))
                .findFirst()
                .orElse(Severity.WARNING);
        var finding =
                new Finding(severity, json.getBoolean("cluster"), json.getString("message"), json.getString("remedy"));
        return new Entry(json.getString("check"), finding, json.getBoolean("stale"));
    }
}
