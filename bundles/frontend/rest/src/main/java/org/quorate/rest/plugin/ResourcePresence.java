package org.quorate.rest.plugin;

import static org.osgi.service.jakartars.whiteboard.JakartarsWhiteboardConstants.JAKARTA_RS_RESOURCE;

import jakarta.ws.rs.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.glassfish.jersey.uri.PathPattern;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.AnyService;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/**
 * Distinguishes a resource that is being started, stopped or replaced from one that does not exist. Clients such as Terraform take status 404 for
 * a deleted object. Thread safe.
 */
@Component(service = ResourcePresence.class, immediate = true)
public final class ResourcePresence {
    /** How long an active plugin has to register its resource again, and the whiteboard to serve it. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    /** The last event of the resource at a path. The service id is 0 after it was unregistered. */
    private record Known(String path, PathPattern pattern, String bundle, long serviceId, long sinceNanos) {}

    private final BundleContext context;
    private final Map<String, Known> resources = new ConcurrentHashMap<>();

    /** Expects the resources of this bundle from the start. */
    @Activate
    public ResourcePresence(BundleContext context) {
        this.context = context;
        RouteProtection.components(context.getBundle()).stream()
                .filter(type -> type.isAnnotationPresent(Path.class))
                .forEach(type -> note(type.getAnnotation(Path.class).value(), context.getBundle(), 0));
    }

    @Reference(
            service = AnyService.class,
            target = "(" + JAKARTA_RS_RESOURCE + "=true)",
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC)
    void addResource(ServiceReference<Object> service) {
        var bundle = service.getBundle();
        if (bundle != null) {
            RouteProtection.defaultPath(service, bundle).ifPresent(path -> note(path, bundle, id(service)));
        }
    }

    void removeResource(ServiceReference<Object> service) {
        resources.replaceAll((path, known) -> known.serviceId == id(service)
                ? new Known(path, known.pattern, known.bundle, 0, System.nanoTime())
                : known);
    }

    private void note(String path, Bundle bundle, long serviceId) {
        try {
            var name = String.valueOf(bundle.getSymbolicName());
            resources.put(path, new Known(path, new PathPattern(path), name, serviceId, System.nanoTime()));
        } catch (IllegalArgumentException _) {
            // Jersey reports the invalid template.
        }
    }

    private static long id(ServiceReference<?> service) {
        return (Long) service.getProperty(Constants.SERVICE_ID);
    }

    /**
     * Returns whether a request belongs to a resource that is temporarily missing.
     *
     * @param path the request's path below the API's root, with a leading slash
     * @param served the {@code @Path} of each resource class in the application that has received the request
     */
    public boolean isMissing(String path, Set<String> served) {
        return resources.values().stream()
                .filter(known -> known.pattern.match(path) != null)
                .filter(known -> (known.serviceId != 0 && served.contains(known.path)) || isExpected(known))
                .min(Comparator.comparing(Known::pattern, PathPattern.COMPARATOR))
                .filter(known -> known.serviceId == 0 || !served.contains(known.path))
                .isPresent();
    }

    private boolean isExpected(Known known) {
        var revisions = Stream.of(context.getBundles())
                .filter(bundle -> known.bundle.equals(bundle.getSymbolicName()))
                .toList();
        return !revisions.isEmpty()
                && (revisions.contains(context.getBundle())
                        || revisions.stream().noneMatch(bundle -> bundle.getState() == Bundle.ACTIVE)
                        || System.nanoTime() - known.sinceNanos < GRACE.toNanos());
    }
}
