package org.quorate.events.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonException;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.events.Event;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.input.JsonLimits;

/** Converts events to and from JSON lines, the format of the files and of the replies between nodes. */
public final class EventCodec {
    private static final JsonProvider JSON = JsonProvider.provider();
    private static final Instant LATEST = Instant.parse("9999-01-01T00:00:00Z");

    private EventCodec() {}

    /**
     * Events that were read.
     *
     * @param damaged the number of lines that are not events
     */
    public record Lines(List<Event> events, int damaged) {}

    /** Returns the JSON members of an event, in their documented order. */
    public static Map<String, Object> fields(Event event) {
        var what = event.what();
        var fields = new LinkedHashMap<String, Object>();
        fields.put("id", event.id());
        fields.put("ts", event.time().toString());
        fields.put("hlc", event.clock());
        fields.put("view", event.view());
        fields.put("node", event.node());
        fields.put("event", what.type());
        fields.put("severity", what.severity().name().toLowerCase(Locale.ROOT));
        fields.put("message", what.message());
        fields.put("cause", what.cause());
        fields.put("actor", what.actor());
        fields.put("reason", what.reason());
        fields.put("data", what.data());
        return fields;
    }

    /** Returns maps, lists, strings, numbers and booleans as one line of JSON. */
    public static String json(Map<String, ?> fields) {
        return JSON.createObjectBuilder(fields).build().toString();
    }

    /** Returns one line per event, in UTF-8. */
    public static byte[] encode(List<Event> events) {
        return events.stream()
                .map(event -> json(fields(event)) + "\n")
                .collect(Collectors.joining())
                .getBytes(UTF_8);
    }

    /** Parses lines. A last line without a line feed is being written, or was torn by a crash, and is ignored. */
    public static Lines decode(byte[] bytes) {
        var text = new String(bytes, UTF_8);
        var lines = text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
        var events = lines.stream().flatMap(line -> parse(line).stream()).toList();
        return new Lines(events, lines.size() - events.size());
    }

    /** Parses one line; empty if it is not an event. Unknown members are ignored. */
    static Optional<Event> parse(String line) {
        if (JsonLimits.violation(line).isPresent()) {
            return Optional.empty();
        }
        try (var reader = JSON.createReader(new StringReader(line))) {
            var json = reader.readObject();
            var data = new HashMap<String, Object>();
            if (json.get("data") instanceof JsonObject members) {
                members.forEach((key, value) -> data.put(key, value(value)));
            }
            var what = new Occurrence(
                    json.getString("event", ""),
                    Severity.valueOf(json.getString("severity", "").toUpperCase(Locale.ROOT)),
                    json.getString("message", ""),
                    json.getString("actor", ""),
                    json.getString("reason", ""),
                    json.getString("cause", ""),
                    data);
            var time = Instant.parse(json.getString("ts", ""));
            var id = json.getString("id", "");
            return id.isEmpty() || time.isAfter(LATEST) || time.isBefore(Instant.EPOCH)
                    ? Optional.empty()
                    : Optional.of(new Event(
                            id, time, number(json, "hlc"), number(json, "view"), json.getString("node", ""), what));
        } catch (JsonException | IllegalArgumentException | DateTimeException | ArithmeticException _) {
            return Optional.empty();
        }
    }

    private static long number(JsonObject json, String key) {
        if (json.get(key) instanceof JsonNumber number) {
            return number.longValueExact();
        }
        throw new IllegalArgumentException(key + " is not a number");
    }

    private static Object value(JsonValue value) {
        return switch (value.getValueType()) {
            case STRING -> ((JsonString) value).getString();
            case NUMBER -> ((JsonNumber) value).longValueExact();
            case TRUE -> true;
            case FALSE -> false;
            case ARRAY, OBJECT, NULL -> value.toString();
        };
    }
}
