package org.quorate.host;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Optional;

/** Reads optional fields from the output of a program. A field of another type counts as absent. */
final class JsonFields {
    private JsonFields() {}

    static JsonObject object(JsonObject parent, String name) {
        return parent.get(name) instanceof JsonObject child ? child : JsonValue.EMPTY_JSON_OBJECT;
    }

    static List<JsonObject> objects(JsonObject parent, String name) {
        return parent.get(name) instanceof JsonArray array
                ? array.stream()
                        .filter(JsonObject.class::isInstance)
                        .map(JsonObject.class::cast)
                        .toList()
                : List.of();
    }

    static Optional<String> text(JsonObject parent, String name) {
        return Optional.of(parent.getString(name, "").strip()).filter(text -> !text.isEmpty());
    }

    static Optional<Long> number(JsonObject parent, String name) {
        return parent.get(name) instanceof JsonNumber number ? Optional.of(number.longValue()) : Optional.empty();
    }
}
