package org.quorate.inventory.service;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;

/** Parses the JSON that other nodes have written. */
final class JsonObjects {
    private static final JsonProvider JSON = JsonProvider.provider();

    private JsonObjects() {}

    /** Returns an empty object for missing or malformed text, so that one bad document does not hide other resources. */
    static JsonObject parse(String text) {
        if (text.isBlank()) {
            return JsonValue.EMPTY_JSON_OBJECT;
        }
        try (var reader = JSON.createReader(new StringReader(text))) {
            return reader.readObject();
        } catch (RuntimeException _) { // includes the limits of the parser, which are not JsonExceptions
            return JsonValue.EMPTY_JSON_OBJECT;
        }
    }
}
