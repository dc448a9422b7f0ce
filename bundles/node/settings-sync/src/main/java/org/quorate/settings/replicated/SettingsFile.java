package org.quorate.settings.replicated;

import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.stream.JsonParsingException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.apache.felix.cm.json.io.Configurations;
import org.jspecify.annotations.Nullable;
import org.quorate.input.JsonLimits;

/** The settings in one file: an object in JSON, as those of one PID in {@code etc/quorate.json}. */
final class SettingsFile {
    private SettingsFile() {}

    /**
     * Reads them.
     *
     * @param own what the node has by itself; other keys, and other kinds of values, are mistakes. Found whatever the case of a key
     */
    static Map<String, Object> read(byte[] content, Map<String, Object> own) throws BadSettingsException {
        var settings = new TreeMap<String, Object>(String.CASE_INSENSITIVE_ORDER);
        for (var setting : parse(content).entrySet()) {
            var key = setting.getKey();
            var present = own.get(key);
            if (present == null) {
                throw new BadSettingsException(
                        "'" + key + "': is unknown; valid keys are " + String.join(", ", own.keySet()));
            }
            settings.put(key, fitting(key, setting.getValue(), present));
        }
        return settings;
    }

    private static Map<String, Object> parse(byte[] content) throws BadSettingsException {
        try {
            var text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content))
                    .toString();
            var reader = Configurations.buildReader().build(object(text));
            var settings = reader.readConfiguration();
            if (!reader.getIgnoredErrors().isEmpty()) {
                throw new BadSettingsException(reader.getIgnoredErrors().getFirst());
            }
            return settings;
        } catch (CharacterCodingException e) {
            throw new BadSettingsException("must be UTF-8");
        } catch (IOException e) {
            throw new BadSettingsException(String.valueOf(e.getMessage()));
        }
    }

    private static JsonObject object(String text) throws BadSettingsException, IOException {
        var violation = JsonLimits.violation(text);
        if (violation.isPresent()) {
            throw new BadSettingsException(violation.get());
        }
        try (var reader = Json.createReader(Configurations.jsonCommentAwareReader(new StringReader(text)))) {
            return reader.readObject();
        } catch (JsonParsingException e) {
            var place = e.getLocation();
            throw new BadSettingsException("line " + place.getLineNumber() + ", column " + place.getColumnNumber()
                    + ": must be one object in JSON");
        } catch (JsonException | IllegalStateException | NumberFormatException e) {
            throw new BadSettingsException("must be one object in JSON");
        }
    }

    /** A component whose number is a word does not start, and that on all nodes: so the kinds are compared before. */
    private static Object fitting(String key, Object value, Object own) throws BadSettingsException {
        if (own.getClass() == value.getClass()) {
            return value;
        }
        if (own instanceof Number number && value instanceof Number given) {
            var converted = converted(given, number);
            if (converted != null) {
                return converted;
            }
        }
        throw new BadSettingsException("'" + key + "': found " + text(value) + ", must be " + kind(own));
    }

    /** The same number as the node has it, if it is one. */
    private static @Nullable Object converted(Number value, Number own) {
        boolean whole = value.doubleValue() == Math.rint(value.doubleValue());
        return switch (own) {
            case Integer _ when whole && value.longValue() == value.intValue() -> value.intValue();
            case Long _ when whole -> value.longValue();
            case Double _ -> value.doubleValue();
            default -> null;
        };
    }

    private static String text(Object value) {
        return value.getClass().isArray() ? "a list" : "'" + value + "'";
    }

    private static String kind(Object own) {
        return switch (own) {
            case Integer _ -> "a whole number of 32 bits";
            case Long _ -> "a whole number";
            case Number _ -> "a number";
            case Boolean _ -> "true or false";
            case String _ -> "a text";
            default -> own.getClass().isArray() ? "a list, as " + own.getClass().getSimpleName() : "as " + text(own);
        };
    }
}
