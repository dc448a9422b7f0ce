package org.quorate.rest.request;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.StreamingOutput;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.glassfish.jersey.uri.PathPattern;
import org.glassfish.jersey.uri.UriTemplate;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.operations.RouteDispatcher;
import org.quorate.operations.declaration.Declaration;
import org.quorate.operations.declaration.PathTemplate;
import org.quorate.operations.reply.ReplySchema;
import org.quorate.rest.response.UnwrappedBody;

/** Describes the operations and the whiteboard's resources in one OpenAPI document. Thread safe. */
@Component(service = ApiDocument.class)
public final class ApiDocument {
    private record Resource(String verb, String path, Declaration declaration, Method method) {}

    private final RouteDispatcher routes;
    private final List<Resource> resources = new CopyOnWriteArrayList<>();

    /** Creates the document. */
    @Activate
    public ApiDocument(@Reference RouteDispatcher routes) {
        this.routes = routes;
        routes.serverPaths(() -> resources.stream().map(Resource::path).collect(Collectors.toSet()));
        routes.serverRoutes(document -> resources.forEach(resource ->
                document.add(resource.verb, resource.path, resource.declaration, "", success(resource.method))));
    }

    @Deactivate
    void close() {
        routes.serverPaths(Set::of);
        routes.serverRoutes(_ -> {});
    }

    /** Clears the resources before all are added again. */
    void begin() {
        resources.clear();
    }

    /** Adds a resource method. Ignores the methods that Jersey generates, such as OPTIONS. */
    void add(Class<?> resource, Method method, Declaration declaration) {
        var path = part(resource.getAnnotation(Path.class)) + part(method.getAnnotation(Path.class));
        for (var annotation : method.getAnnotations()) {
            var http = annotation.annotationType().getAnnotation(HttpMethod.class);
            if (http != null && resource.isAnnotationPresent(Path.class)) {
                resources.add(new Resource(http.value(), path, declaration, method));
            }
        }
    }

    private static String part(@Nullable Path path) {
        return path == null ? "" : "/" + path.value().replaceAll("^/|/$", "").replaceAll(":[^{}]*}", "}");
    }

    private static Map<String, Object> success(Method method) {
        var produces = method.getAnnotation(Produces.class);
        if (method.getReturnType() == StreamingOutput.class
                || (produces != null && List.of(produces.value()).contains(MediaType.SERVER_SENT_EVENTS))) {
            return ReplySchema.STREAM;
        }
        return method.getReturnType() == UnwrappedBody.class
                ? ReplySchema.DOCUMENT
                : ReplySchema.success(method.getGenericReturnType());
    }

    /** Returns whether the default application has a route for a path below {@code /api2/json}. */
    boolean hasRoute(String method, String path) {
        var segments = PathTemplate.split(path);
        var normal = "/" + String.join("/", segments);
        var verb = method.equals("HEAD") ? "GET" : method;
        return routes.find(verb, segments).isPresent()
                || routes.absence(verb, segments).isPresent()
                || resources.stream()
                        .anyMatch(resource -> resource.path.endsWith("}")
                                ? new PathPattern(resource.path).match(normal)
                                        != null // the last variable may span segments
                                : new UriTemplate(resource.path).getPattern().match(normal) != null);
    }

    /** Returns the current document. */
    public Map<String, Object> content() {
        return routes.document();
    }
}
