package org.quorate.cli.api;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.launcher.StartException;

/** The routes of a node, read from its OpenAPI document. */
record Routes(List<Route> all) {
    /** A parameter that is not part of the path. */
    record Parameter(String name, boolean required, String description, JsonObject schema) {
        boolean isBoolean() {
            var type = schema.getString("type", "");
            return type.equals("boolean")
                    || type.equals("integer")
                            && schema.getInt("minimum", -1) == 0
                            && String.valueOf(schema.get("maximum")).equals("1");
        }

        String type() {
            return isBoolean() ? "boolean" : schema.getString("type", "string");
        }
    }

    /** A path, whose variable segments have the form {@code {name}}, and its operations. */
    record Route(List<String> template, JsonObject operations) {
        boolean startsWith(List<String> path) {
            return path.size() <= template.size()
                    && IntStream.range(0, path.size())
                            .allMatch(i -> isVariable(template.get(i))
                                    || template.get(i).equals(path.get(i)));
        }

        Optional<JsonObject> operation(Verb verb) {
            return Optional.ofNullable(operations.getJsonObject(verb.method().toLowerCase(Locale.ROOT)));
        }

        List<Parameter> parameters(Verb verb) {
            var operation = operation(verb).orElse(JsonValue.EMPTY_JSON_OBJECT);
            var found = new ArrayList<Parameter>();
            for (var value : operation
                    .getOrDefault("parameters", JsonValue.EMPTY_JSON_ARRAY)
                    .asJsonArray()) {
                var parameter = value.asJsonObject();
                if (!parameter.getString("in").equals("path")) {
                    found.add(new Parameter(
                            parameter.getString("name"),
                            parameter.getBoolean("required", false),
                            parameter.getString("description", ""),
                            child(parameter, "schema")));
                }
            }
            var form = child(operation, "requestBody", "content", "application/x-www-form-urlencoded", "schema");
            var required = form.getOrDefault("required", JsonValue.EMPTY_JSON_ARRAY).asJsonArray().stream()
                    .map(TextTable::cell)
                    .toList();
            child(form, "properties")
                    .forEach((name, schema) -> found.add(new Parameter(
                            name,
                            required.contains(name),
                            schema.asJsonObject().getString("description", ""),
                            schema.asJsonObject())));
            return found;
        }
    }

    static Routes of(Api api) throws StartException {
        return new Routes(child(api.send(Verb.GET, List.of("openapi"), Map.of()), "paths").entrySet().stream()
                .map(path -> new Route(
                        split(path.getKey().replaceAll("\\{(\\w+)\\s*:[^}]*}", "{$1}")),
                        path.getValue().asJsonObject()))
                .toList());
    }

    static List<String> split(String path) {
        return Arrays.stream(path.split("/"))
                .filter(segment -> !segment.isEmpty())
                .toList();
    }

    static boolean isVariable(String segment) {
        return segment.startsWith("{");
    }

    /** Returns the route of a path. A fixed segment takes precedence over a variable one. */
    Optional<Route> find(List<String> path) {
        return all.stream()
                .filter(route -> route.template().size() == path.size() && route.startsWith(path))
                .min(Comparator.comparingLong(route ->
                        route.template().stream().filter(Routes::isVariable).count()));
    }

    /** Returns the segments that can follow a path, sorted. */
    List<String> children(List<String> path) {
        return all.stream()
                .filter(route -> route.template().size() > path.size() && route.startsWith(path))
                .map(route -> route.template().get(path.size()))
                .distinct()
                .sorted()
                .toList();
    }

    private static JsonObject child(JsonObject parent, String... names) {
        var current = parent;
        for (var name : names) {
            current = current.get(name) instanceof JsonObject next ? next : JsonValue.EMPTY_JSON_OBJECT;
        }
        return current;
    }
}
