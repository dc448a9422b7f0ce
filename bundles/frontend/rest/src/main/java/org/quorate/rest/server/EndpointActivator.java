package org.quorate.rest.server;

import static java.util.stream.Collectors.toSet;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.ComponentConstants;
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
 * Enables the {@link Endpoint} once the API serves requests. The server starts listening before the resources are registered, and
 * {@link StartupGate} refuses requests until then. Each start of the server creates a new instance.
 */
@Component(service = EndpointActivator.class, immediate = true)
public final class EndpointActivator {
    private static final String ENDPOINT = Endpoint.class.getName();

    private final ComponentContext context;
    private volatile @Nullable JakartarsServiceRuntime resources;
    private volatile @Nullable HttpServiceRuntime server;
    private volatile boolean ready;

    /** Creates the activator. */
    @Activate
    public EndpointActivator(ComponentContext context) {
        this.context = context;
    }

    /** When the bundle stops, the runtime disposes of all components. It would skip one whose disabling is still pending. */
    @Deactivate
    void close(int reason) {
        if (reason == ComponentConstants.DEACTIVATION_REASON_BUNDLE_STOPPED
                || reason == ComponentConstants.DEACTIVATION_REASON_DISPOSED) {
            return;
        }
        context.disableComponent(ENDPOINT);
    }

    /** Receives the whiteboard runtime, again whenever its resources change. */
    @Reference(updated = "resources")
    synchronized void resources(JakartarsServiceRuntime runtime) {
        resources = runtime;
        enableIfReady();
    }

    /** Receives the HTTP runtime, again whenever its servlets change. */
    @Reference(updated = "server")
    synchronized void server(HttpServiceRuntime runtime) {
        server = runtime;
        enableIfReady();
    }

    /** Returns whether the routes have become ready. It takes no lock, because the runtimes may hold theirs while they call this class. */
    boolean isReady() {
        if (!ready && servesAll()) {
            ready = true;
        }
        return ready;
    }

    private boolean servesAll() {
        var whiteboard = resources;
        var http = server;
        return whiteboard != null && http != null && hasAll(whiteboard) && isReached(http);
    }

    private void enableIfReady() {
        if (isReady()) {
            context.enableComponent(ENDPOINT);
        }
    }

    private boolean hasAll(JakartarsServiceRuntime runtime) {
        var served = Stream.of(runtime.getRuntimeDTO().defaultApplication.resourceDTOs)
                .map((ResourceDTO resource) -> resource.serviceId)
                .collect(toSet());
        return Stream.of(context.getBundleContext().getBundle().getRegisteredServices())
                .filter(service -> service.getProperty(JakartarsWhiteboardConstants.JAKARTA_RS_RESOURCE) != null)
                .map(EndpointActivator::id)
                .allMatch(served::contains);
    }

    private static Long id(ServiceReference<?> service) {
        return (Long) service.getProperty(Constants.SERVICE_ID);
    }

    /** Returns whether API paths reach the API rather than a catch-all servlet. */
    private static boolean isReached(HttpServiceRuntime runtime) {
        long contextId = runtime.calculateRequestInfoDTO("/" + HttpsSettings.PATH + "/version").servletContextId;
        return Stream.of(runtime.getRuntimeDTO().servletContextDTOs)
                .anyMatch(servlets ->
                        servlets.serviceId == contextId && servlets.contextPath.endsWith(HttpsSettings.PATH));
    }
}
