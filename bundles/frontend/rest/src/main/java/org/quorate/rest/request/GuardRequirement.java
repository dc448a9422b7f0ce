package org.quorate.rest.request;

import static org.quorate.rest.request.UnguardedRefusal.GUARDED;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Hashtable;
import java.util.Map;
import java.util.Objects;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.service.jakartars.whiteboard.JakartarsWhiteboardConstants;

/**
 * Refuses all requests of an application that was built without {@link Guards}. The whiteboard would serve its resources without
 * authentication, for example while the access bundle is updated.
 *
 * <p>The filter is never removed or replaced: the resources of plugins outlive this bundle, and the whiteboard omits a filter that is
 * unregistered while it builds an application. It is therefore registered for the bundle of the Jakarta REST API, and has a class
 * loader of its own.
 */
public final class GuardRequirement {
    /** Marks the requests of an application that has its guards. */
    @PreMatching
    static final class Marker implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            request.setProperty(GUARDED, true);
        }
    }

    private GuardRequirement() {}

    /** Registers the filter, unless an earlier start has. Call it before the server is configured. */
    public static void install() {
        var owner = Objects.requireNonNull(
                FrameworkUtil.getBundle(ContainerRequestFilter.class).getBundleContext(),
                "the bundle jakarta.ws.rs-api is not active");
        try {
            if (owner.getAllServiceReferences(null, "(" + GUARDED + "=true)") == null) {
                owner.registerService(
                        ContainerRequestFilter.class,
                        createFilter(),
                        new Hashtable<>(
                                Map.of(JakartarsWhiteboardConstants.JAKARTA_RS_EXTENSION, true, GUARDED, true)));
            }
        } catch (InvalidSyntaxException | IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Uses the JDK's class loader, because a subclass would keep this revision of the bundle in memory. */
    private static ContainerRequestFilter createFilter() throws IOException, ReflectiveOperationException {
        var root = FrameworkUtil.getBundle(GuardRequirement.class).getEntry("/");
        try (var loader = new URLClassLoader(new URL[] {root}, ContainerRequestFilter.class.getClassLoader())) {
            return loader.loadClass(UnguardedRefusal.class.getName())
                    .asSubclass(ContainerRequestFilter.class)
                    .getConstructor()
                    .newInstance();
        }
    }
}
