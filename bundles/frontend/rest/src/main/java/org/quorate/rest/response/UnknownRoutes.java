package org.quorate.rest.response;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.input.Excerpt;

/** Explains the failure of a request that matches no route. As a filter, it marks the requests that match one. */
public final class UnknownRoutes implements ContainerRequestFilter {
    /** The property of a request whose path has an operation, but only for another method. */
    public static final String OTHER_METHOD = "quorate.rest.other-method";

    private static final String MATCHED = UnknownRoutes.class.getName();
    private static final int NOT_FOUND = 404;
    private static final int NOT_ALLOWED = 405;
    private static final int NOT_IMPLEMENTED = 501;
    private static final int MAX_REQUEST_CHARS = 200;
    private static final Set<String> CHANGING = Set.of("POST", "PUT", "DELETE");
    private static final Pattern GUESTS = Pattern.compile("/nodes/[^/]+/(qemu|lxc)(/.*)?");

    /** The status and message of the reply. */
    record Explanation(int status, String message) {}

    @Override
    public void filter(ContainerRequestContext request) {
        request.setProperty(MATCHED, true);
    }

    /** Returns the explanation; empty if the request matched a route or failed for another reason. */
    static Optional<Explanation> explain(ContainerRequestContext request, int status) {
        return (status == NOT_FOUND || status == NOT_ALLOWED) && request.getProperty(MATCHED) == null
                ? Optional.of(explain(
                        request.getMethod(),
                        request.getUriInfo().getPath(false),
                        request.getProperty(OTHER_METHOD) == null ? status : NOT_ALLOWED))
                : Optional.empty();
    }

    /** The message avoids {@code does not exist}, which clients take for a deleted object. */
    static Explanation explain(String method, String relativePath, int status) {
        var path = relativePath.startsWith("/") ? relativePath : "/" + relativePath;
        var route = Excerpt.of(method + " " + path, MAX_REQUEST_CHARS);
        if (CHANGING.contains(method) && GUESTS.matcher(path).matches()) {
            return new Explanation(
                    NOT_IMPLEMENTED, route + " is not implemented: Quorate does not support this operation on guests");
        }
        return new Explanation(status, "no route for " + route + "; GET /api2/json/openapi lists the available routes");
    }
}
