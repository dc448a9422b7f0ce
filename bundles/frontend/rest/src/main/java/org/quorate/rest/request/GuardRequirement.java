package org.quorate.rest.request;

import static org.quorate.rest.request.UnguardedRefusal.GUARDED;

import jakarta.servlet.Filter;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Hashtable;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.service.jakartars.whiteboard.JakartarsWhiteboardConstants;
import org.osgi.service.servlet.whiteboard.Preprocessor;

/**
 * Refuses all requests of an application that was built without {@link Guards} or {@link ApplicationGuards}. The whiteboard would
 * serve its resources without authentication, for example while the access bundle is updated.
 *
 * <p>The filter is never removed or replaced: the resources of plugins outlive this bundle, and the whiteboard omits a filter that is
 * unregistered while it builds an application. It is therefore registered for the bundle of the Jakarta REST API, and has a class
 * loader of its own. The {@link Checkpoint} does the same for servlets.
 */
public final class GuardRequirement {
    private static final String CHECKPOINT = "quorate.rest.checkpoint";

    /** Marks the requests of an application that has its guards, and refuses them if the guards have been deactivated. */
    @PreMatching
    record Marker(BooleanSupplier active) implements ContainerRequestFilter {
        @Override
        public void filter(ContainerRequestContext request) {
            if (active.getAsBoolean()) {
                request.setProperty(GUARDED, true);
            } else {
                UnguardedRefusal.refuse(request, UnguardedRefusal.BODY);
            }
        }
    }

    private GuardRequirement() {}

    /** Registers the filter and the checkpoint, unless an earlier start has. Call it before the server is configured. */
    public static void install(BundleContext context) {
        var owner = Objects.requireNonNull(
                FrameworkUtil.getBundle(ContainerRequestFilter.class).getBundleContext(),
                "the bundle jakarta.ws.rs-api is not active");
        try {
            checkpoint(context);
            if (owner.getAllServiceReferences(null, "(" + GUARDED + "=true)") == null) {
                owner.registerService(
                        ContainerRequestFilter.class,
                        create(ContainerRequestFilter.class, UnguardedRefusal.class),
                        new Hashtable<>(Map.of(
                                JakartarsWhiteboardConstants.JAKARTA_RS_EXTENSION,
                                true,
                                JakartarsWhiteboardConstants.JAKARTA_RS_APPLICATION_SELECT,
                                "(|(service.id=*)(!(service.id=*)))",
                                GUARDED,
                                true)));
            }
        } catch (InvalidSyntaxException | IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the {@link Checkpoint}. The first call registers it for the system bundle, which no update or restart of a bundle stops. */
    @SuppressWarnings("unchecked") // the class of the service has another loader
    static synchronized Consumer<Optional<Filter>> checkpoint(BundleContext context)
            throws InvalidSyntaxException, IOException, ReflectiveOperationException {
        var found = context.getServiceReferences(Preprocessor.class, "(" + CHECKPOINT + "=true)");
        if (!found.isEmpty()) {
            return (Consumer<Optional<Filter>>)
                    context.getService(found.iterator().next());
        }
        var checkpoint = create(Preprocessor.class, Checkpoint.class);
        context.getBundle(Constants.SYSTEM_BUNDLE_ID)
                .getBundleContext()
                .registerService(
                        Preprocessor.class,
                        checkpoint,
                        new Hashtable<>(Map.of(Constants.SERVICE_RANKING, Integer.MAX_VALUE, CHECKPOINT, true)));
        return (Consumer<Optional<Filter>>) checkpoint;
    }

    /** Uses the JDK's class loader, because a subclass would keep this revision of the bundle in memory. */
    private static <T> T create(Class<T> service, Class<? extends T> type)
            throws IOException, ReflectiveOperationException {
        var root = FrameworkUtil.getBundle(GuardRequirement.class).getEntry("/");
        try (var loader = new URLClassLoader(new URL[] {root}, service.getClassLoader())) {
            return loader.loadClass(type.getName())
                    .asSubclass(service)
                    .getConstructor()
                    .newInstance();
        }
    }
}
