package org.quorate.fence.redfish;

import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.input.JsonLimits;

/** A JSON value from a BMC. A member that is missing or has another type reads as empty. */
record Document(JsonValue value) {
    static final Document EMPTY = new Document(JsonValue.NULL);

    private static final JsonProvider JSON = JsonProvider.provider();

    /** Returns empty unless the text is a JSON object within {@link JsonLimits}. */
    static Optional<Document> parse(String text) {
        if (JsonLimits.violation(text).isPresent()) {
            return Optional.empty();
        }
        try (var reader = JSON.createReader(new StringReader(text.startsWith("\uFEFF") ? text.substring(1) : text))) {
            return Optional.of(new Document(reader.readObject()));
        } catch (JsonException | IllegalStateException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    static String format(Map<String, String> members) {
        var object = JSON.createObjectBuilder();
        members.forEach(object::add);
        return object.build().toString();
    }

    Document get(String name) {
        return value instanceof JsonObject object ? new Document(object.getOrDefault(name, JsonValue.NULL)) : EMPTY;
    }

    Optional<String> text() {
        return value instanceof JsonString string ? Optional.of(string.getString()) : Optional.empty();
    }

    Optional<String> link() {
        return get("@odata.id").text();
    }

    List<Document> items() {
        return value instanceof JsonArray array
                ? array.stream().map(Document::new).toList()
                : List.of();
    }

    List<String> texts() {
        return items().stream().flatMap(item -> item.text().stream()).toList();
    }
}
