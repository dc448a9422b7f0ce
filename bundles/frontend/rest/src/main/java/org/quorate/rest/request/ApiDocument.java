package org.quorate.rest.request;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.quorate.spi.rest.Allowed;

/** The API as OpenAPI 3.1 has it, made of the same declarations that requests are checked by. Thread safe. */
@Component(service = ApiDocument.class)
public final class ApiDocument {
    /** Operations by path and method. */
    private volatile Map<String, Map<String, Object>> paths = new ConcurrentSkipListMap<>();

    /** All that there is follows. */
    void begin() {
        paths = new ConcurrentSkipListMap<>();
    }

    /** What the library itself answers, as OPTIONS, has no path. */
    void add(Class<?> resource, Method method, Declaration declaration) {
        if (!resource.isAnnotationPresent(Path.class)) {
            return;
        }
        var path = part(resource.getAnnotation(Path.class)) + part(method.getAnnotation(Path.class));
        Arrays.stream(method.getAnnotations())
                .map(annotation -> annotation.annotationType().getAnnotation(HttpMethod.class))
                .filter(http -> http != null)
                .forEach(http -> paths.computeIfAbsent(path, _ -> new ConcurrentSkipListMap<>())
                        .put(http.value().toLowerCase(Locale.ROOT), operation(http.value(), path, declaration)));
    }

    private static String part(@Nullable Path path) {
        return path == null ? "" : "/" + path.value().replaceAll("^/|/$", "");
    }

    private static Map<String, Object> operation(String method, String path, Declaration declaration) {
        boolean hasBody = method.equals("POST") || method.equals("PUT");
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
                        !rule.field().optional(),
                        "description",
                        rule.field().value(),
                        "schema",
                        rule.schema()));
            } else {
                var schema = new TreeMap<>(rule.schema());
                schema.put("description", rule.field().value());
                properties.put(name, schema);
                if (!rule.field().optional()) {
                    required.add(name);
                }
            }
        });
        var operation = new TreeMap<String, Object>(Map.of(
                "description",
                "Allowed to: " + declaration.allowed().map(ApiDocument::who).orElse("root@pam"),
                "parameters",
                parameters,
                "responses",
                Map.of("200", Map.of("description", "the result is in data"))));
        if (!properties.isEmpty()) {
            var schema = Map.of("type", "object", "properties", properties, "required", required);
            operation.put("requestBody", Map.of("content", Map.of(RequestBody.FORM, Map.of("schema", schema))));
        }
        return operation;
    }

    private static String who(Allowed rule) {
        return switch (rule.value()) {
            case Allowed.WORLD -> "everybody";
            case Allowed.USERS -> "whoever is logged in";
            default -> rule.value() + " on " + rule.path();
        };
    }

    /** All that there is now. */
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
