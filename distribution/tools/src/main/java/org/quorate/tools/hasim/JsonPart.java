package org.quorate.tools.hasim;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParsingException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A value in a JSON file of a scenario. A missing value is {@code null}, and reads as empty or as the given default.
 *
 * @param place the file and the path to the value, for messages
 */
record JsonPart(String place, JsonValue value) {
    /** Parses a file. An empty text is a missing value. */
    static JsonPart parse(String file, String text) throws ScenarioException {
        if (text.isBlank()) {
            return new JsonPart(file, JsonValue.NULL);
        }
        try (var parser = Json.createParser(new StringReader(text))) {
            parser.next();
            var value = parser.getValue();
            if (parser.hasNext()) {
                throw new ScenarioException(file, "text follows the JSON value; remove it");
            }
            return new JsonPart(file, value);
        } catch (JsonParsingException e) {
            long line = e.getLocation().getLineNumber();
            throw new ScenarioException(
                    line > 0 ? file + ": line " + line : file, "correct the JSON syntax: " + e.getMessage());
        } catch (JsonException | IllegalStateException | UnsupportedOperationException e) {
            throw new ScenarioException(file, "correct the JSON syntax: " + e.getMessage());
        }
    }

    boolean isMissing() {
        return value.getValueType() == JsonValue.ValueType.NULL;
    }

    SortedMap<String, JsonPart> members() throws ScenarioException {
        var members = new TreeMap<String, JsonPart>();
        if (value instanceof JsonObject object) {
            object.forEach((key, member) -> members.put(key, new JsonPart(place + ": " + key, member)));
        } else if (!isMissing()) {
            throw mustBe("an object");
        }
        return members;
    }

    /** Refuses an object with another key, which would otherwise be ignored. */
    JsonPart only(String... keys) throws ScenarioException {
        for (var key : members().keySet()) {
            if (Stream.of(keys).noneMatch(key::equals)) {
                throw new ScenarioException(place, "unknown key '" + key + "'; use " + String.join(", ", keys));
            }
        }
        return this;
    }

    JsonPart get(String key) throws ScenarioException {
        return members().getOrDefault(key, new JsonPart(place + ": " + key, JsonValue.NULL));
    }

    /** Returns the elements of an array, which messages count from 1 under the given name. */
    List<JsonPart> elements(String name) throws ScenarioException {
        var elements = new ArrayList<JsonPart>();
        if (value instanceof JsonArray array) {
            array.forEach(next -> elements.add(new JsonPart(place + ": " + name + " " + (elements.size() + 1), next)));
        } else if (!isMissing()) {
            throw mustBe("a list of " + name + "s");
        }
        return elements;
    }

    /** Returns a required string, number or boolean as one line of text. */
    String text() throws ScenarioException {
        var text = switch (value.getValueType()) {
            case STRING -> ((JsonString) value).getString();
            case NUMBER -> value.toString();
            case TRUE -> "1";
            case FALSE -> "0";
            case NULL, OBJECT, ARRAY -> throw mustBe("a string or a number");
        };
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw mustBe("one line of text");
        }
        return text;
    }

    String text(String fallback) throws ScenarioException {
        return isMissing() ? fallback : text();
    }

    String oneOf(String fallback, String... allowed) throws ScenarioException {
        var text = text(fallback);
        if (Stream.of(allowed).noneMatch(text::equals)) {
            throw mustBe("one of " + String.join(", ", allowed));
        }
        return text;
    }

    double number(double fallback) throws ScenarioException {
        if (isMissing()) {
            return fallback;
        }
        double number = switch (value) {
            case JsonNumber written -> written.doubleValue();
            case JsonString quoted
            when quoted.getString().matches("[0-9]+(\\.[0-9]+)?") -> Double.parseDouble(quoted.getString());
            default -> -1;
        };
        if (number < 0 || !Double.isFinite(number)) {
            throw mustBe("a number that is not negative");
        }
        return number;
    }

    ScenarioException mustBe(String expected) {
        return new ScenarioException(place, (isMissing() ? "missing" : "found " + value) + "; must be " + expected);
    }
}
