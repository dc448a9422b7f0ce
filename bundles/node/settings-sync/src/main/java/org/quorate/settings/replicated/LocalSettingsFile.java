package org.quorate.settings.replicated;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonGenerator;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.felix.cm.json.io.Configurations;
import org.jspecify.annotations.Nullable;
import org.quorate.input.ConfiguratorJson;
import org.quorate.input.JsonLimits;
import org.quorate.input.LimitedInput;
import org.quorate.support.DurableFiles;

/** Edits {@code etc/quorate.json}, which the node reads when it starts. Not thread safe. */
record LocalSettingsFile(Path file) {
    /** The node does not start with a larger file. */
    private static final int MAX_BYTES = 1 << 20;

    /**
     * Sets or removes a key, and replaces the file atomically.
     *
     * @param value null removes the key
     * @return a copy of the previous file, if that had comments, which cannot be preserved
     */
    Optional<Path> put(String pid, String key, @Nullable Object value) throws IOException, BadSettingsException {
        var before = text();
        var document = parse(before);
        var section = Json.createObjectBuilder(section(document, pid));
        section(document, pid).keySet().stream()
                .filter(name -> withoutType(name).equalsIgnoreCase(key))
                .forEach(section::remove);
        if (value != null) {
            section.add(
                    value instanceof String ? key : key + ":" + value.getClass().getSimpleName(), json(value));
        }
        var changed = section.build();
        var builder = Json.createObjectBuilder(document);
        var after = format((changed.isEmpty() ? builder.remove(pid) : builder.add(pid, changed)).build());
        if (after.getBytes(UTF_8).length > MAX_BYTES) {
            throw new BadSettingsException(file + " would exceed 1 MiB; use a shorter value");
        }
        Optional<Path> copy = Optional.empty();
        if (hasComments(before)) {
            copy = Optional.of(file.resolveSibling(file.getFileName() + ".bak"));
            replace(copy.get(), before);
        }
        replace(Files.exists(file) ? file.toRealPath() : file, after);
        return copy;
    }

    private String text() throws IOException {
        return Files.exists(file) ? LimitedInput.text(file) : "{}";
    }

    private JsonObject parse(String text) throws IOException, BadSettingsException {
        var violation = JsonLimits.violation(text);
        if (violation.isPresent()) {
            throw new BadSettingsException(file + ": " + violation.get() + "; correct the file");
        }
        try (var reader = Json.createReader(
                Configurations.jsonCommentAwareReader(new StringReader(ConfiguratorJson.escaped(text))))) {
            return reader.readObject();
        } catch (JsonException | IllegalStateException | NumberFormatException _) {
            throw new BadSettingsException(file + " must be one object in JSON; correct the file");
        }
    }

    private JsonObject section(JsonObject document, String pid) throws BadSettingsException {
        if (document.getOrDefault(pid, JsonValue.EMPTY_JSON_OBJECT) instanceof JsonObject section) {
            return section;
        }
        throw new BadSettingsException(file + ": " + pid + " must be an object; correct the file");
    }

    private static boolean hasComments(String text) {
        try (var reader = Json.createReader(new StringReader(text))) {
            reader.readObject();
            return !text.strip().endsWith("}");
        } catch (JsonException _) {
            return true;
        }
    }

    static String withoutType(String name) {
        return name.split(":", 2)[0];
    }

    static JsonValue json(Object value) {
        if (value.getClass().isArray()) {
            var array = Json.createArrayBuilder();
            SettingType.elements(value).forEach(element -> array.add(json(element)));
            return array.build();
        }
        return switch (value) {
            case Boolean flag -> flag ? JsonValue.TRUE : JsonValue.FALSE;
            case Number number -> Json.createValue(new BigDecimal(number.toString()));
            default -> Json.createValue(value.toString());
        };
    }

    static String format(JsonObject document) {
        if (document.isEmpty()) {
            return "{}\n";
        }
        var text = new StringWriter();
        try (var writer = Json.createWriterFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true))
                .createWriter(text)) {
            writer.writeObject(document);
        }
        return ConfiguratorJson.escaped(text.toString().strip()) + "\n";
    }

    /** The new file is readable only by the node's user, because it can contain passwords. */
    private static void replace(Path target, String text) throws IOException {
        DurableFiles.write(target, DurableFiles.PRIVATE, text.getBytes(UTF_8));
    }
}
