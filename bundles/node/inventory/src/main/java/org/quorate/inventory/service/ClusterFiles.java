package org.quorate.inventory.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.util.List;
import org.quorate.pve.formats.Section;
import org.quorate.pve.formats.SectionFile;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Reads files of the cluster file system as text. A missing file reads as empty. */
record ClusterFiles(ClusterTree tree) {
    private static final JsonProvider JSON = JsonProvider.provider();

    List<Section> sections(String path) {
        return SectionFile.parse(path, SectionSyntax.STANDARD, bytes(path)).sections();
    }

    String text(String path) {
        return new String(bytes(path), UTF_8);
    }

    byte[] bytes(String path) {
        try {
            return tree.content(path);
        } catch (TreeException e) {
            return new byte[0];
        }
    }

    /** Returns an empty object for a missing or malformed file, so that one bad file does not hide other resources. */
    JsonObject json(String path) {
        return object(text(path));
    }

    static JsonObject object(String text) {
        if (text.isBlank()) {
            return JsonValue.EMPTY_JSON_OBJECT;
        }
        try (var reader = JSON.createReader(new StringReader(text))) {
            return reader.readObject();
        } catch (RuntimeException e) { // includes the limits of the parser, which are not JsonExceptions
            return JsonValue.EMPTY_JSON_OBJECT;
        }
    }
}
