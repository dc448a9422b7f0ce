package org.quorate.plugins.cluster;

import jakarta.json.JsonException;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.quorate.input.JsonLimits;
import org.quorate.plugins.rollout.Answer;
import org.quorate.plugins.rollout.Answer.Stage;
import org.quorate.plugins.rollout.Artifact;
import org.quorate.plugins.rollout.Entry;
import org.quorate.plugins.rollout.PluginState;
import org.quorate.plugins.rollout.Report;
import org.quorate.plugins.rollout.Trial;

/** Converts the committed state and the reports to and from JSON. Unknown fields are ignored, so later releases can add some. */
final class JsonFormat {
    private static final JsonProvider JSON = JsonProvider.provider();

    private JsonFormat() {}

    /** A canary version has its own section, so that release 0.2.0 finds only the version of the other nodes. */
    static byte[] encode(Map<String, Entry> committed) {
        var canaries = JSON.createObjectBuilder();
        var plugins = JSON.createObjectBuilder();
        new TreeMap<>(committed).forEach((name, entry) -> {
            if (!entry.canaries().isEmpty()) {
                canaries.add(
                        name,
                        json(entry.current()).add("nodes", JSON.createArrayBuilder(new TreeSet<>(entry.canaries()))));
                entry.previous()
                        .ifPresent(jar -> plugins.add(
                                name,
                                JSON.createObjectBuilder()
                                        .add("current", json(jar))
                                        .add("reversible", false)));
                return;
            }
            var json = JSON.createObjectBuilder()
                    .add("current", json(entry.current()))
                    .add("reversible", entry.reversible());
            entry.previous().ifPresent(jar -> json.add("previous", json(jar)));
            plugins.add(name, json);
        });
        return bytes(JSON.createObjectBuilder().add("plugins", plugins).add("canaries", canaries));
    }

    /** Parses the committed state; no content means no plugins. Throws {@link IllegalArgumentException} if it is invalid. */
    static Map<String, Entry> committed(byte[] content) {
        return content.length == 0
                ? Map.of()
                : parse(content, json -> {
                    var committed = new TreeMap<String, Entry>();
                    json.getJsonObject("plugins").forEach((name, value) -> {
                        var entry = value.asJsonObject();
                        committed.put(
                                name,
                                new Entry(
                                        artifact(entry.getJsonObject("current")),
                                        Optional.ofNullable(entry.getJsonObject("previous"))
                                                .map(JsonFormat::artifact),
                                        entry.getBoolean("reversible")));
                    });
                    json.getOrDefault("canaries", JsonValue.EMPTY_JSON_OBJECT)
                            .asJsonObject()
                            .forEach((name, value) -> {
                                var canary = value.asJsonObject();
                                var stable =
                                        Optional.ofNullable(committed.get(name)).map(Entry::current);
                                var nodes =
                                        Set.copyOf(canary.getJsonArray("nodes").getValuesAs(JsonNumber::intValue));
                                committed.put(name, new Entry(artifact(canary), stable, true, nodes));
                            });
                    return committed;
                });
    }

    static byte[] encode(Report report) {
        var plugins = JSON.createArrayBuilder();
        report.plugins()
                .forEach(plugin -> plugins.add(JSON.createObjectBuilder()
                        .add("name", plugin.name())
                        .add("version", plugin.version())
                        .add("sha256", plugin.sha256())
                        .add("state", plugin.state())
                        .add("source", plugin.source())
                        .add("detail", plugin.detail())
                        .add("singletons", plugin.singletons())));
        var answer = report.answer();
        var json = JSON.createObjectBuilder()
                .add("safeMode", report.safeMode())
                .add("plugins", plugins)
                .add("jars", JSON.createArrayBuilder(report.jars()))
                .add("failures", JSON.createObjectBuilder(report.failures()))
                .add(
                        "answer",
                        JSON.createObjectBuilder()
                                .add("trial", answer.trial())
                                .add("stage", answer.stage().name())
                                .add("problem", answer.problem()))
                .add("received", report.receivedPercent())
                .add("products", report.supportsProducts());
        report.trial().ifPresent(trial -> json.add("trial", json(trial)));
        return bytes(json);
    }

    /** Parses a report. Throws {@link IllegalArgumentException} if it is invalid. */
    static Report report(byte[] content) {
        return parse(content, json -> {
            var failures = new HashMap<String, String>();
            json.getJsonObject("failures")
                    .forEach((name, problem) -> failures.put(name, ((JsonString) problem).getString()));
            var answer = json.getJsonObject("answer");
            return new Report(
                    json.getBoolean("safeMode"),
                    json.getJsonArray("plugins").getValuesAs(JsonFormat::plugin),
                    Set.copyOf(json.getJsonArray("jars").getValuesAs(JsonString::getString)),
                    failures,
                    Optional.ofNullable(json.getJsonObject("trial")).map(JsonFormat::trial),
                    new Answer(
                            answer.getString("trial"),
                            Stage.valueOf(answer.getString("stage")),
                            answer.getString("problem")),
                    json.getInt("received"),
                    json.getBoolean("products", false));
        });
    }

    private static JsonObjectBuilder json(Artifact jar) {
        return JSON.createObjectBuilder()
                .add("version", jar.version())
                .add("sha256", jar.sha256())
                .add("bytes", jar.bytes());
    }

    private static JsonObjectBuilder json(Trial trial) {
        var json = JSON.createObjectBuilder()
                .add("id", trial.id())
                .add("user", trial.user())
                .add("name", trial.name())
                .add("update", JSON.createArrayBuilder(trial.update()))
                .add("restore", JSON.createArrayBuilder(trial.restore()));
        trial.target().ifPresent(jar -> json.add("target", json(jar)));
        return json;
    }

    private static Artifact artifact(JsonObject json) {
        return new Artifact(
                json.getString("version"),
                json.getString("sha256"),
                json.getJsonNumber("bytes").longValue());
    }

    private static PluginState plugin(JsonObject json) {
        return new PluginState(
                json.getString("name"),
                json.getString("version"),
                json.getString("sha256"),
                json.getString("state"),
                json.getString("source"),
                json.getString("detail"),
                json.getString("singletons", ""));
    }

    private static Trial trial(JsonObject json) {
        return new Trial(
                json.getString("id"),
                json.getString("user"),
                json.getString("name"),
                Optional.ofNullable(json.getJsonObject("target")).map(JsonFormat::artifact),
                json.getJsonArray("update").getValuesAs(JsonNumber::intValue),
                json.getJsonArray("restore").getValuesAs(JsonNumber::intValue));
    }

    private static byte[] bytes(JsonObjectBuilder json) {
        return (json.build() + "\n").getBytes(StandardCharsets.UTF_8);
    }

    private static <T> T parse(byte[] content, Function<JsonObject, T> convert) {
        var text = new String(content, StandardCharsets.UTF_8);
        JsonLimits.violation(text).ifPresent(violation -> {
            throw new IllegalArgumentException(violation);
        });
        try (var reader = JSON.createReader(new StringReader(text))) {
            return convert.apply(reader.readObject());
        } catch (JsonException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (NullPointerException | ClassCastException e) { // as specified for JsonObject's getters
            throw new IllegalArgumentException("a field is missing or has the wrong type", e);
        }
    }
}
