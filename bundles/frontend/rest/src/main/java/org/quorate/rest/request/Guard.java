package org.quorate.rest.request;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.SecurityContext;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.access.Caller;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;

/** Stands before one method: lets only those in who may, with parameters that are as they must be. */
final class Guard implements ContainerRequestFilter {
    private static final int FORBIDDEN = 403;
    private static final Set<String> WITH_BODY = Set.of("POST", "PUT");
    private static final String NODE = "node";

    private final Declaration declaration;
    private final Callers callers;
    private final NodeProxy proxy;

    Guard(Declaration declaration, Callers callers, NodeProxy proxy) {
        this.declaration = declaration;
        this.callers = callers;
        this.proxy = proxy;
    }

    @Override
    public void filter(ContainerRequestContext request) throws IOException {
        var path = request.getUriInfo().getPathParameters();
        if (!declaration.isForWorld()) {
            checkCaller(request, path);
        }
        var given = new TreeMap<String, List<String>>(request.getUriInfo().getQueryParameters());
        boolean hasBody = WITH_BODY.contains(request.getMethod()) && !declaration.upload();
        if (hasBody) {
            given.putAll(RequestBody.parameters(
                    request.getMediaType(), request.getEntityStream(), declaration.maxBodyBytes()));
        }
        given.putAll(path);
        if (hasBody) {
            join(given, "delete"); // some clients repeat this parameter for each key
            declaration.repeated().forEach(name -> join(given, name));
        }
        refuse(declaration.errors(given));
        if (declaration.open()) {
            request.setProperty(OpenParameters.PROPERTY, declaration.undeclared(given));
        }
        if (declaration.upload()) {
            RequestLimits.allowUpload(request);
        }
        byte[] form = hasBody ? RequestBody.form(given) : new byte[0];
        if (isAboutNode(request, path)) {
            proxy.forward(request, path.getFirst(NODE), form).ifPresent(answer -> {
                Audit.leaveToOther(request);
                request.abortWith(answer);
            });
        }
        // A DELETE route may declare a parameter for the query or for the form.
        if (hasBody || request.getMethod().equals("DELETE")) {
            request.getHeaders().putSingle(HttpHeaders.CONTENT_TYPE, RequestBody.FORM);
            request.setEntityStream(new ByteArrayInputStream(RequestBody.form(given)));
        }
    }

    private static void join(Map<String, List<String>> parameters, String name) {
        parameters.computeIfPresent(
                name, (_, values) -> values.size() > 1 ? List.of(String.join(",", values)) : values);
    }

    /** What is below {@code /nodes/NODE} is answered by that node. */
    private static boolean isAboutNode(ContainerRequestContext request, MultivaluedMap<String, String> path) {
        return path.containsKey(NODE)
                && request.getUriInfo().getPathSegments().getFirst().getPath().equals("nodes");
    }

    /** Who calls is known from here on, also if it is refused. */
    private void checkCaller(ContainerRequestContext request, MultivaluedMap<String, String> path) {
        if (declaration.byJoiner().isPresent() && Callers.isJoiner(request)) {
            checkPath(path);
            request.setSecurityContext(new Identified(callers.joiner(
                    request, path.getFirst(NODE), declaration.byJoiner().get().value())));
            return;
        }
        var caller = callers.identify(request);
        request.setSecurityContext(new Identified(caller));
        boolean may = caller.isRoot()
                || declaration
                        .allowed()
                        .filter(rule -> isAllowed(caller, rule, path))
                        .isPresent();
        if (!may) {
            var needed = declaration.allowed().map(rule -> rule.value() + " on " + place(declaration, rule, path));
            throw new ApiException(
                    FORBIDDEN, "Permission check failed (" + needed.orElse("only root@pam is allowed") + ")");
        }
    }

    private static void refuse(Map<String, String> errors) {
        if (!errors.isEmpty()) {
            throw ApiException.invalid(errors);
        }
    }

    /** Before anything is done with it. */
    private void checkPath(MultivaluedMap<String, String> path) {
        var errors = declaration.errors(path);
        errors.keySet().retainAll(path.keySet());
        refuse(errors);
    }

    private boolean isAllowed(Caller caller, Allowed rule, Map<String, List<String>> path) {
        return rule.value().equals(Allowed.USERS) || caller.may(rule.value(), place(declaration, rule, path));
    }

    /** Returns the ACL path. {@code /vms/0100} would miss the entries of guest 100, including {@code NoAccess}. */
    static String place(Declaration declaration, Allowed rule, Map<String, List<String>> path) {
        var place = rule.path();
        for (var parameter : path.entrySet()) {
            var value = parameter.getValue().getFirst();
            var declared = declaration.parameters().get(parameter.getKey());
            place = place.replace("{" + parameter.getKey() + "}", declared == null ? value : declared.canonical(value));
        }
        return place;
    }

    private record Identified(Caller caller) implements SecurityContext {
        @Override
        public Principal getUserPrincipal() {
            return caller;
        }

        @Override
        public boolean isUserInRole(String role) {
            return caller.may(role, "/");
        }

        @Override
        public boolean isSecure() {
            return true;
        }

        @Override
        public String getAuthenticationScheme() {
            return "ticket";
        }
    }
}
