package org.quorate.rest.request;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.nio.charset.StandardCharsets;
import java.util.Hashtable;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.jakartars.whiteboard.JakartarsWhiteboardConstants;

/**
 * Refuses all requests of an application that was built without {@link Guards}. The whiteboard would serve its resources without
 * authentication, for example while the access bundle is updated.
 *
 * <p>The resources of plugins outlive this bundle, so the filter does too: it is registered for the bundle of the Jakarta REST
 * API, and removed only by its successor. It must not use other classes of this bundle, which may be gone.
 */
public final class GuardRequirement implements ContainerRequestFilter, Runnable {
    /** The name of the property that marks a guarded request, and this service. */
    private static final String GUARDED = "quorate.rest.guarded";

    /** Plain text tells {@code pvesh} that the request can be repeated. */
    private static final StreamingOutput REFUSAL = out ->
            out.write("requests cannot be authenticated now; if this lasts, run bundle:diag in the node's shell\n"
                    .getBytes(StandardCharsets.UTF_8));

    private volatile @Nullable ServiceRegistration<?> registration;

    /** Marks the requests of an application that has its guards. */
    @PreMatching
    static final class Marker implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            request.setProperty(GUARDED, true);
        }
    }

    private GuardRequirement() {}

    /** Registers the filter, and then removes that of an earlier start. Call it before the server is configured. */
    public static void install() {
        var owner = Objects.requireNonNull(
                FrameworkUtil.getBundle(ContainerRequestFilter.class).getBundleContext(),
                "the bundle jakarta.ws.rs-api is not active");
        try {
            var earlier = owner.getAllServiceReferences(null, "(" + GUARDED + "=true)");
            var filter = new GuardRequirement();
            filter.registration = owner.registerService(
                    ContainerRequestFilter.class,
                    filter,
                    new Hashtable<>(Map.of(JakartarsWhiteboardConstants.JAKARTA_RS_EXTENSION, true, GUARDED, true)));
            for (int i = 0; earlier != null && i < earlier.length; i++) {
                if (owner.getService(earlier[i]) instanceof Runnable removal) {
                    removal.run();
                }
            }
        } catch (InvalidSyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void filter(ContainerRequestContext request) {
        if (request.getProperty(GUARDED) == null) {
            request.abortWith(Response.status(Response.Status.SERVICE_UNAVAILABLE)
                    .type(MediaType.TEXT_PLAIN_TYPE)
                    .entity(REFUSAL)
                    .build());
        }
    }

    /** Removes this filter. Its successor may have another class loader, so it calls this through an interface of the JDK. */
    @Override
    public void run() {
        var own = registration;
        if (own != null) {
            own.unregister();
        }
    }
}
