package org.quorate.operations.reply;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.operations.declaration.Declaration;
import org.quorate.operations.declaration.RouteBinding;

/** Builds an OpenAPI 3.1 document from the declarations that validate requests. Not thread safe. */
public final class OpenApi {
    private final Map<String, Map<String, Object>> paths = new TreeMap<>();

    /** Adds the route of an operation. */
    public void add(RouteBinding route) {
        var binding = route.binding();
        add(
                route.method(),
                route.path().toString().replace("...}", "}"),
                binding.declaration(),
                binding.description(),
                ReplySchema.success(binding.resultType()));
    }

    /** Adds a route, unless an earlier one has its method and path. */
    public void add(String method, String path, Declaration declaration, String summary, Map<String, Object> success) {
        paths.computeIfAbsent(path, _ -> new TreeMap<>())
                .putIfAbsent(method.toLowerCase(Locale.ROOT), operation(method, path, declaration, summary, success));
    }

    private static Map<String, Object> operation(
            String method, String path, Declaration declaration, String summary, Map<String, Object> success) {
        boolean hasBody = (method.equals("POST") || method.equals("PUT")) && !declaration.upload();
        var parameters = new ArrayList<Map<String, Object>>();
        var properties = new TreeMap<String, Object>();
        var required = new ArrayList<String>();
        declaration.parameters().forEach((name, rule) -> {
            boolean inPath = path.contains("{" + name + "}");
            if (inPath || !hasBody) {
                parameters.add(Map.of(
                        "name",
                        name,
                        "in",
                        inPath ? "path" : "query",
                        "required",
                        inPath || !rule.optional(),
                        "description",
                        rule.description(),
                        "schema",
                        rule.schema()));
            } else {
                var schema = new TreeMap<>(rule.schema());
                schema.put("description", rule.description());
                properties.put(name, schema);
                if (!rule.optional()) {
                    required.add(name);
                }
            }
        });
        var operation = new TreeMap<String, Object>(Map.of(
                "description",
                "Required permission: " + declaration.permission(),
                "parameters",
                parameters,
                "responses",
                new TreeMap<>(Map.of("200", success, "default", ReplySchema.ERROR))));
        if (declaration.upload()) {
            operation.put(
                    "requestBody", Map.of("required", true, "content", Map.of("application/octet-stream", Map.of())));
        }
        if (!properties.isEmpty() || (hasBody && declaration.open())) {
            var schema = Map.of(
                    "type",
                    "object",
                    "properties",
                    properties,
                    "required",
                    required,
                    "additionalProperties",
                    declaration.open());
            operation.put(
                    "requestBody",
                    Map.of("content", Map.of("application/x-www-form-urlencoded", Map.of("schema", schema))));
        }
        if (!summary.isEmpty()) {
            operation.put("summary", summary);
        }
        return operation;
    }

    /** Returns the current document. */
    public Map<String, Object> content() {
        return Map.of(
                "openapi",
                "3.1.0",
                "info",
                Map.of("title", "Quorate", "version", "1"),
                "servers",
                List.of(Map.of("url", "/api2/json")),
                "paths",
                paths);
    }
}
