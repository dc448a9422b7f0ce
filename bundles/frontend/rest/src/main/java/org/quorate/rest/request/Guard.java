package org.quorate.rest.request;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.SecurityContext;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.Principal;
import org.quorate.access.Caller;
import org.quorate.operations.declaration.Declaration;
import org.quorate.spi.operation.OperationException;

/** Stands before one method: lets only those in who may, with parameters that are as they must be. */
final class Guard implements ContainerRequestFilter {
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
        var given = RequestBody.parameters(request, declaration);
        boolean hasBody = RequestBody.hasParameters(request, declaration);
        given.putAll(path);
        var errors = declaration.errors(given);
        if (!errors.isEmpty()) {
            throw OperationException.invalid(errors);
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

    /** What is below {@code /nodes/NODE} is answered by that node. */
    private static boolean isAboutNode(ContainerRequestContext request, MultivaluedMap<String, String> path) {
        return path.containsKey(NODE)
                && request.getUriInfo().getPathSegments().getFirst().getPath().equals("nodes");
    }

    /** Who calls is known from here on, also if it is refused. */
    private void checkCaller(ContainerRequestContext request, MultivaluedMap<String, String> path) {
        var caller = callers.identify(request);
        request.setSecurityContext(new Identified(caller));
        declaration.authorize(caller, path);
    }

    record Identified(Caller caller) implements SecurityContext {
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
