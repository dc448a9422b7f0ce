package org.quorate.rest.server;

import static java.util.stream.Collectors.toSet;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.ComponentContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.runtime.JakartarsServiceRuntime;
import org.osgi.service.jakartars.runtime.dto.ResourceDTO;
import org.osgi.service.jakartars.whiteboard.JakartarsWhiteboardConstants;
import org.osgi.service.servlet.runtime.HttpServiceRuntime;

/**
 * Lets the {@link Endpoint} be known as soon as the API answers. The server listens a moment before it has the resources, and says 404
 * to everything until then.
 */
@Component(immediate = true)
public final class Opening {
    private static final String ENDPOINT = Endpoint.class.getName();

    private final ComponentContext context;
    private @Nullable JakartarsServiceRuntime resources;
    private @Nullable HttpServiceRuntime server;

    /** Looks for the resources of this bundle. */
    @Activate
    public Opening(ComponentContext context) {
        this.context = context;
    }

    @Deactivate
    void close() {
        context.disableComponent(ENDPOINT);
    }

    /** Which resources there are; again whenever others are. */
    @Reference(updated = "resources")
    synchronized void resources(JakartarsServiceRuntime runtime) {
        resources = runtime;
        look();
    }

    /** Which paths lead to them; again whenever others do. */
    @Reference(updated = "server")
    synchronized void server(HttpServiceRuntime runtime) {
        server = runtime;
        look();
    }

    private void look() {
        if (resources != null && server != null && hasAll(resources) && isReached(server)) {
            context.enableComponent(ENDPOINT);
        }
    }

    private boolean hasAll(JakartarsServiceRuntime runtime) {
        var served = Stream.of(runtime.getRuntimeDTO().defaultApplication.resourceDTOs)
                .map((ResourceDTO resource) -> resource.serviceId)
                .collect(toSet());
        return Stream.of(context.getBundleContext().getBundle().getRegisteredServices())
                .filter(service -> service.getProperty(JakartarsWhiteboardConstants.JAKARTA_RS_RESOURCE) != null)
                .map(Opening::id)
                .allMatch(served::contains);
    }

    private static Long id(ServiceReference<?> service) {
        return (Long) service.getProperty(Constants.SERVICE_ID);
    }

    /** Other servlets may take all paths that nobody else has. */
    private static boolean isReached(HttpServiceRuntime runtime) {
        long taker = runtime.calculateRequestInfoDTO("/" + HttpsSettings.PATH + "/version").servletContextId;
        return Stream.of(runtime.getRuntimeDTO().servletContextDTOs)
                .anyMatch(there -> there.serviceId == taker && there.contextPath.endsWith(HttpsSettings.PATH));
    }
}
