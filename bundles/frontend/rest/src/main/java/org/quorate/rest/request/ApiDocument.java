package org.quorate.rest.request;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.StreamingOutput;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.quorate.rest.response.ReplySchema;
import org.quorate.spi.rest.Allowed;

/** Builds the OpenAPI 3.1 document from the declarations that validate requests and from the return types of the routes. Thread safe. */
@Component(service = ApiDocument.class)
public final class ApiDocument {
    /** Operations by path and method. */
    private volatile Map<String, Map<String, Object>> paths = new ConcurrentSkipListMap<>();

    /** Clears the document before all routes are added again. */
    void begin() {
        paths = new ConcurrentSkipListMap<>();
    }

    /** Adds a route. Ignores the methods that Jersey generates, such as OPTIONS. */
    void add(Class<?> resource, Method method, Declaration declaration) {
        if (!resource.isAnnotationPresent(Path.class)) {
            return;
        }
        var path = part(resource.getAnnotation(Path.class)) + part(method.getAnnotation(Path.class));
        Arrays.stream(method.getAnnotations())
                .map(annotation -> annotation.annotationType().getAnnotation(HttpMethod.class))
                .filter(http -> http != null)
                .forEach(http -> paths.computeIfAbsent(path, _ -> new ConcurrentSkipListMap<>())
                        .put(
                                http.value().toLowerCase(Locale.ROOT),
                                operation(http.value(), path, declaration, resultType(method))));
    }

    /** A route that produces events resumes its response with a stream. */
    private static Type resultType(Method method) {
        var produces = method.getAnnotation(Produces.class);
        return produces != null && List.of(produces.value()).contains(MediaType.SERVER_SENT_EVENTS)
                ? StreamingOutput.class
                : method.getGenericReturnType();
    }

    private static String part(@Nullable Path path) {
        return path == null ? "" : "/" + path.value().replaceAll("^/|/$", "").replaceAll(":[^{}]*}", "}");
    }

    private static Map<String, Object> operation(String method, String path, Declaration declaration, Type returnType) {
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
                "Required permission: "
                        + declaration.allowed().map(ApiDocument::who).orElse("root@pam"),
                "parameters",
                parameters,
                "responses",
                new TreeMap<>(Map.of("200", ReplySchema.success(returnType), "default", ReplySchema.ERROR))));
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
            operation.put("requestBody", Map.of("content", Map.of(RequestBody.FORM, Map.of("schema", schema))));
        }
        return operation;
    }

    private static String who(Allowed rule) {
        return switch (rule.value()) {
            case Allowed.WORLD -> "anyone, without authentication";
            case Allowed.USERS -> "any authenticated user";
            default -> rule.value() + " on " + rule.path();
        };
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
