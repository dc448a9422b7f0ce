package org.quorate.integration.reference;

import static java.util.stream.Collectors.joining;

import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the console's request and reply types from OpenAPI. They are committed because the console is built before the distribution. */
class ConsoleTypesTest {
    private static final String FILE = """
            // Generated from share/openapi.json by cnf/regenerate. Do not edit.

            export interface Routes {
            %s}
            """;
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final String DATA = "/responses/200/content/application~1json/schema/properties/data";

    @Test
    void theTypesAreCurrent() throws IOException {
        var lines = new StringBuilder();
        try (var reader =
                Json.createReader(Files.newBufferedReader(GeneratedFile.DISTRIBUTION.resolve("share/openapi.json")))) {
            reader.readObject()
                    .getJsonObject("paths")
                    .forEach((path, methods) -> methods.asJsonObject()
                            .forEach(
                                    (method, operation) -> lines.append(line(method, path, operation.asJsonObject()))));
        }
        GeneratedFile.of("bundles/frontend/console/src/main/ts/api/routes.generated.ts")
                .assertContent(FILE.formatted(lines));
    }

    private static String line(String method, String path, JsonObject operation) {
        var params = new ArrayList<String>();
        for (var parameter : operation.getJsonArray("parameters").getValuesAs(JsonObject.class)) {
            params.add(member(
                    parameter.getString("name"), parameter.getBoolean("required"), parameter.getJsonObject("schema")));
        }
        var bodies = child(child(operation, "requestBody"), "content");
        var form = child(child(bodies, FORM), "schema");
        return "  '%s %s': { params: %s; reply: %s };\n"
                .formatted(
                        method.toUpperCase(Locale.ROOT),
                        path.substring(1),
                        object(form, params),
                        type(operation.getValue(DATA)));
    }

    private static String type(JsonValue value) {
        if (!(value instanceof JsonObject schema) || schema.isEmpty()) {
            return "unknown";
        }
        if (schema.get("anyOf") instanceof JsonArray alternatives) {
            return union(alternatives.stream().map(ConsoleTypesTest::type));
        }
        if (schema.get("enum") instanceof JsonArray constants) {
            return union(constants.stream().map(JsonValue::toString));
        }
        return schema.get("type") instanceof JsonArray names
                ? union(names.getValuesAs(JsonString.class).stream().map(name -> named(name.getString(), schema)))
                : named(schema.getString("type"), schema);
    }

    private static String named(String type, JsonObject schema) {
        return switch (type) {
            case "integer" -> "number";
            case "array" -> "Array<" + type(schema.getJsonObject("items")) + ">";
            case "object" -> object(schema, List.of());
            default -> type;
        };
    }

    private static String object(JsonObject schema, List<String> firstMembers) {
        var members = new TreeSet<>(firstMembers);
        var required = schema.getOrDefault("required", JsonValue.EMPTY_JSON_ARRAY)
                .asJsonArray()
                .getValuesAs(JsonString::getString);
        child(schema, "properties")
                .forEach((name, property) -> members.add(member(name, required.contains(name), property)));
        var others = schema.getOrDefault("additionalProperties", JsonValue.FALSE);
        boolean open = !others.equals(JsonValue.FALSE);
        if (members.isEmpty()) {
            return "Record<string, " + (open ? type(others) : "never") + ">";
        }
        return "{ " + String.join("; ", members) + " }" + (open ? " & Record<string, " + type(others) + ">" : "");
    }

    private static String member(String name, boolean required, JsonValue schema) {
        return (name.matches("[A-Za-z_]\\w*") ? name : "'" + name + "'") + (required ? ": " : "?: ") + type(schema);
    }

    private static JsonObject child(JsonObject parent, String name) {
        return parent.getOrDefault(name, JsonValue.EMPTY_JSON_OBJECT).asJsonObject();
    }

    private static String union(Stream<String> types) {
        return types.distinct().sorted().collect(joining(" | "));
    }
}
