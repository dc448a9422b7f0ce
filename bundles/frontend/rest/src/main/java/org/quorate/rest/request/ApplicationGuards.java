package org.quorate.rest.request;

import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.core.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsApplicationSelect;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsExtension;
import org.quorate.access.Caller;
import org.quorate.operations.declaration.Declaration;
import org.quorate.rest.response.ErrorReply;
import org.quorate.spi.operation.OperationException;

/** Applies {@code @Allowed} in the Jakarta REST applications of plugins. The {@link ServletGuard} has already identified the caller. */
@Component
@JakartarsExtension
@JakartarsApplicationSelect("(!(osgi.jakartars.name=.default))")
public final class ApplicationGuards implements DynamicFeature {
    @Override
    public void configure(ResourceInfo resource, FeatureContext context) {
        var method = resource.getResourceMethod();
        var allowed = Declaration.Access.of(method.getDeclaringClass(), method);
        context.register(new Authorization(new Declaration(Map.of(), allowed, false, true)), Priorities.AUTHENTICATION);
    }

    private record Authorization(Declaration declaration) implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            var admission = request.getProperty(ServletGuard.ADMISSION);
            try {
                if (admission instanceof Caller caller) {
                    request.setSecurityContext(new Guard.Identified(caller));
                    declaration.authorize(caller, pathParameters(request));
                }
                if (admission != null) {
                    request.setProperty(UnguardedRefusal.GUARDED, true);
                }
            } catch (OperationException e) {
                request.abortWith(Response.status(e.kind().status())
                        .type(ErrorReply.TYPE)
                        .entity(ErrorReply.json(String.valueOf(e.getMessage())))
                        .build());
            }
        }

        /** These parameters are not validated, and {@code /vms/0100} would miss a {@code NoAccess} entry of guest 100. */
        private Map<String, List<String>> pathParameters(ContainerRequestContext request) {
            var parameters = new HashMap<>(request.getUriInfo().getPathParameters());
            if (declaration
                    .allowed()
                    .filter(rule -> rule.path().startsWith("/vms/"))
                    .isPresent()) {
                parameters.replaceAll((_, values) ->
                        values.stream().map(Authorization::canonical).toList());
            }
            return parameters;
        }

        private static String canonical(String value) {
            try {
                return Long.valueOf(value.strip()).toString();
            } catch (NumberFormatException _) {
                return value;
            }
        }
    }
}
