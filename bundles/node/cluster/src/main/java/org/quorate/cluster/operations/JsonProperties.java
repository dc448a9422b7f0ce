package org.quorate.cluster.operations;

import static java.util.stream.Collectors.joining;

import jakarta.json.JsonException;
import jakarta.json.JsonString;
import jakarta.json.JsonStructure;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import org.quorate.input.JsonLimits;
import org.quorate.spi.operation.OperationException;

/** Converts the objects and arrays of the API back to the property strings and lists of a configuration file. */
final class JsonProperties {
    private static final JsonProvider JSON = JsonProvider.provider();

    private JsonProperties() {}

    /**
     * Converts a parameter that is a JSON object or array. Any other parameter is returned unchanged.
     *
     * @throws OperationException with status 400 if the JSON has no equivalent in the file
     */
    static String flattened(String name, String parameter) {
        if (!parameter.matches("(?s)\\s*[{\\[].*")
                || JsonLimits.violation(parameter).isPresent()) {
            return parameter;
        }
        JsonStructure structure;
        try (var reader = JSON.createReader(new StringReader(parameter))) {
            structure = reader.read();
        } catch (JsonException | NumberFormatException _) {
            return parameter; // the caller validates it as text
        }
        if (structure instanceof Map<?, ?> object
                && !object.entrySet().stream().allMatch(member -> isProperty(member.getKey(), member.getValue()))) {
            throw OperationException.invalid(name, "a property must not contain a comma or an object");
        }
        return text(structure);
    }

    private static boolean isProperty(Object name, Object value) {
        return !(value instanceof Map) && !(name + text(value)).contains(",");
    }

    /** Formats a typed or JSON value: an object as {@code KEY=VALUE} pairs sorted by key, and an array with semicolons. */
    static String text(Object value) {
        return switch (value) {
            case Map<?, ?> object ->
                object.entrySet().stream()
                        .sorted(Comparator.comparing(member -> member.getKey().toString()))
                        .map(member -> member.getKey() + "=" + text(member.getValue()))
                        .collect(joining(","));
            case Collection<?> array -> array.stream().map(JsonProperties::text).collect(joining(";"));
            case JsonString string -> string.getString();
            default -> value.toString();
        };
    }
}
