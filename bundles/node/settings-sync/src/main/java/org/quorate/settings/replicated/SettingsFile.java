package org.quorate.settings.replicated;

import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParsingException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.felix.cm.json.io.Configurations;
import org.jspecify.annotations.Nullable;
import org.quorate.input.ConfiguratorJson;
import org.quorate.input.JsonLimits;

/** The settings in one file: an object in JSON, as those of one PID in {@code etc/quorate.json}. */
final class SettingsFile {
    private static final String DIRECTIVE = ":configurator:";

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

    /** Reads the values without checking them. Messages contain no values. */
    static Map<String, Object> parse(byte[] content) throws BadSettingsException {
        return values(object(content));
    }

    /** Reads an object that has the values of each PID. */
    static Map<String, Map<String, Object>> byPid(byte[] content) throws BadSettingsException {
        var byPid = new TreeMap<String, Map<String, Object>>();
        for (var member : object(content).entrySet()) {
            if (member.getValue() instanceof JsonObject settings) {
                byPid.put(member.getKey(), values(settings));
            } else if (!member.getKey().startsWith(DIRECTIVE)) {
                throw new BadSettingsException(member.getKey() + ": must be an object");
            }
        }
        return byPid;
    }

    static Map<String, Object> values(JsonObject object) throws BadSettingsException {
        var values = new TreeMap<String, Object>(String.CASE_INSENSITIVE_ORDER);
        for (var member : object.entrySet()) {
            var name = member.getKey();
            if (!name.startsWith(DIRECTIVE)
                    && values.put(LocalSettingsFile.withoutType(name).strip(), value(name, member.getValue()))
                            != null) {
                throw new BadSettingsException("'" + name + "': is set twice");
            }
        }
        return values;
    }

    private static Object value(String name, JsonValue json) throws BadSettingsException {
        var key = LocalSettingsFile.withoutType(name).strip();
        try {
            var value = Configurations.buildReader()
                    .build(Json.createObjectBuilder().add(name, json).build())
                    .readConfiguration()
                    .get(key);
            if (value != null
                    && !key.isEmpty()
                    && SettingType.elements(value).stream().allMatch(Objects::nonNull)) {
                return value;
            }
        } catch (IOException | RuntimeException _) {
            // the reader's message would quote the value
        }
        throw new BadSettingsException("'" + name + "': must be KEY or KEY:TYPE, with a value of that type");
    }

    /** Decodes UTF-8, and drops a byte order mark. */
    static String text(byte[] content) throws BadSettingsException {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content))
                    .toString()
                    .replaceFirst("\\A\uFEFF", "");
        } catch (CharacterCodingException e) {
            throw new BadSettingsException("must be UTF-8");
        }
    }

    static JsonObject object(byte[] content) throws BadSettingsException {
        var text = text(content);
        var violation = JsonLimits.violation(text);
        if (violation.isPresent()) {
            throw new BadSettingsException(violation.get());
        }
        try (var reader = Json.createReader(
                Configurations.jsonCommentAwareReader(new StringReader(ConfiguratorJson.escaped(text))))) {
            return reader.readObject();
        } catch (JsonParsingException e) {
            var place = e.getLocation();
            throw new BadSettingsException("line " + place.getLineNumber() + ", column " + place.getColumnNumber()
                    + ": must be one object in JSON");
        } catch (IOException | JsonException | IllegalStateException | NumberFormatException e) {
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
        throw new BadSettingsException("'" + key + "': found " + quoted(value) + ", must be " + kind(own));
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

    private static String quoted(Object value) {
        return value.getClass().isArray() ? "a list" : "'" + value + "'";
    }

    private static String kind(Object own) {
        return switch (own) {
            case Integer _ -> "a whole number of 32 bits";
            case Long _ -> "a whole number";
            case Number _ -> "a number";
            case Boolean _ -> "true or false";
            case String _ -> "a text";
            default -> own.getClass().isArray() ? "a list, as " + own.getClass().getSimpleName() : "as " + quoted(own);
        };
    }
}
