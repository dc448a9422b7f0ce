package org.quorate.rest.resource;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Files of the tree as text. One that is not there says nothing. */
record TreeTexts(ClusterTree tree) {
    private static final JsonProvider JSON = JsonProvider.provider();

    String text(String path) {
        try {
            return new String(tree.content(path), UTF_8);
        } catch (TreeException e) {
            return "";
        }
    }

    /** Empty if there is none, or it cannot be read: what one program has written badly hides nothing else. */
    JsonObject json(String path) {
        return object(text(path));
    }

    static JsonObject object(String text) {
        if (text.isBlank()) {
            return JsonValue.EMPTY_JSON_OBJECT;
        }
        try (var reader = JSON.createReader(new StringReader(text))) {
            return reader.readObject();
        } catch (RuntimeException e) { // also the limits of the parser, which are not JsonExceptions
            return JsonValue.EMPTY_JSON_OBJECT;
        }
    }
}
