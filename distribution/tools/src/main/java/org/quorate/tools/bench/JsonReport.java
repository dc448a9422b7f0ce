package org.quorate.tools.bench;

import jakarta.json.Json;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonGenerator;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.quorate.tools.JsonOutput;

/** Formats the results as a JSON object with {@code facts} and {@code rows}. Unknown values are null. */
final class JsonReport {
    private JsonReport() {}

    static String of(Map<String, String> facts, List<ResultRow> lines) {
        return JsonOutput.object(json -> {
            json.writeStartObject("facts");
            facts.forEach(json::write);
            json.writeEnd().writeStartArray("rows");
            lines.forEach(line -> write(json, line));
            json.writeEnd();
        });
    }

    private static void write(JsonGenerator json, ResultRow line) {
        Metric metric = line.metric();
        json.writeStartObject()
                .write("id", metric.id())
                .write("what", metric.heading() + ": " + metric.text())
                .write("unit", metric.unit())
                .write("quorate", number(line.quorate()))
                .write("quorate_samples", numbers(line.samples()))
                .write("note", line.note().<JsonValue>map(Json::createValue).orElse(JsonValue.NULL))
                .write("peer", number(line.peer()))
                .write("peer_samples", numbers(line.peerSamples()))
                .write("peer_is_live", line.origin() == ResultRow.Origin.LIVE)
                .write("ratio", number(line.ratio()))
                .write("aim", "") // Deprecated, like met: there are no targets.
                .writeNull("met")
                .write(
                        "features",
                        line.features().<JsonValue>map(Json::createValue).orElse(JsonValue.NULL))
                .writeEnd();
    }

    private static JsonValue numbers(List<Double> values) {
        var array = Json.createArrayBuilder();
        values.forEach(value -> array.add(number(OptionalDouble.of(value))));
        return array.build();
    }

    /** Maps NaN and infinity, which JSON cannot express, to null. */
    private static JsonValue number(OptionalDouble value) {
        return value.isPresent() && Double.isFinite(value.getAsDouble())
                ? Json.createValue(value.getAsDouble())
                : JsonValue.NULL;
    }
}
