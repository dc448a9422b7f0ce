package org.quorate.integration.surface;

import static java.util.stream.Collectors.joining;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonReaderFactory;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reduces a JSON reply to the paths and types of its fields, such as {@code reply.data[].id} and {@code string}. */
final class Shape {
    /** The type of a field that was always null, and whose type is therefore unknown. */
    static final String NULL = "null";

    private static final JsonReaderFactory READERS = Json.createReaderFactory(Map.of());

    private final Map<String, Set<String>> types = new TreeMap<>();
    private final Collection<String> ignored;

    private Shape(Collection<String> ignored) {
        this.ignored = ignored;
    }

    /**
     * Returns the types by path. The elements of an array are merged, and several types of one path are joined with {@code |}.
     *
     * @param ignored the ends of the paths whose content is left out
     */
    static Map<String, String> of(JsonValue reply, Collection<String> ignored) {
        var shape = new Shape(ignored);
        shape.add("reply", reply);
        var result = new TreeMap<String, String>();
        shape.types.forEach((path, types) -> result.put(
                path,
                types.stream()
                        .filter(type -> types.size() == 1 || !type.equals(NULL))
                        .collect(joining("|"))));
        return result;
    }

    /** Parses an output, or else its last line, because commands print their progress before the result. */
    static Optional<JsonValue> json(String output) {
        var text = output.strip();
        var whole = text.startsWith("{") || text.startsWith("[") ? parse(text) : Optional.<JsonValue>empty();
        return whole.or(() -> parse(text.substring(text.lastIndexOf('\n') + 1)));
    }

    private static Optional<JsonValue> parse(String text) {
        // The brackets make the parser refuse text that only begins with a value, such as "1 node".
        try (var reader = READERS.createReader(new StringReader("[" + text + "]"))) {
            var values = reader.readArray();
            return values.size() == 1 ? Optional.of(values.getFirst()) : Optional.empty();
        } catch (JsonException _) {
            return Optional.empty();
        }
    }

    private void add(String path, JsonValue value) {
        types.computeIfAbsent(path, _ -> new TreeSet<>()).add(type(value));
        if (ignored.stream().anyMatch(path::endsWith)) {
            return;
        }
        if (value instanceof JsonObject object) {
            object.forEach((name, member) -> add(path + "." + name.replaceAll("\\s", "_"), member));
        } else if (value instanceof JsonArray array) {
            array.forEach(element -> add(path + "[]", element));
        }
    }

    private static String type(JsonValue value) {
        return switch (value.getValueType()) {
            case TRUE, FALSE -> "boolean";
            default -> value.getValueType().name().toLowerCase(Locale.ROOT);
        };
    }
}
