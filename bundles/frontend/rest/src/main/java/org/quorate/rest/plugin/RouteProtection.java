package org.quorate.rest.plugin;

import static org.osgi.service.jakartars.whiteboard.JakartarsWhiteboardConstants.JAKARTA_RS_APPLICATION_BASE;
import static org.osgi.service.jakartars.whiteboard.JakartarsWhiteboardConstants.JAKARTA_RS_APPLICATION_SELECT;
import static org.osgi.service.jakartars.whiteboard.JakartarsWhiteboardConstants.JAKARTA_RS_DEFAULT_APPLICATION;
import static org.osgi.service.jakartars.whiteboard.JakartarsWhiteboardConstants.JAKARTA_RS_NAME;
import static org.osgi.service.jakartars.whiteboard.JakartarsWhiteboardConstants.JAKARTA_RS_RESOURCE;

import jakarta.ws.rs.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.hooks.service.EventListenerHook;
import org.osgi.framework.hooks.service.FindHook;
import org.osgi.framework.hooks.service.ListenerHook.ListenerInfo;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;

/**
 * Hides a plugin's service from the whiteboards if it would replace a built-in route or run before the login check, and reports it as a
 * fault.
 */
@Component(
        immediate = true,
        service = {RouteProtection.class, FindHook.class, EventListenerHook.class})
public final class RouteProtection implements FindHook, EventListenerHook {
    private final Bundle self;
    private final BuiltInRoutes routes;

    /** Reads this bundle's routes from its component descriptions, because the components may not be registered yet. */
    @Activate
    public RouteProtection(BundleContext context) {
        self = context.getBundle();
        routes = new BuiltInRoutes(components(self));
    }

    /** Returns the classes of a bundle's components, if they are named after them. */
    static List<Class<?>> components(Bundle bundle) {
        var descriptions =
                String.valueOf(bundle.getHeaders("").get("Service-Component")).split(",", -1);
        return load(
                bundle,
                Stream.of(descriptions)
                        .map(file -> file.strip().replaceAll("^OSGI-INF/|\\.xml$", ""))
                        .toList());
    }

    @Override
    public void event(ServiceEvent event, Map<BundleContext, Collection<ListenerInfo>> listeners) {
        if (event.getType() != ServiceEvent.UNREGISTERING && isRefused(event.getServiceReference())) {
            listeners.clear();
        }
    }

    @Override
    public void find(
            BundleContext context,
            @Nullable String name,
            @Nullable String filter,
            boolean all,
            Collection<ServiceReference<?>> found) {
        found.removeIf(this::isRefused);
    }

    private boolean isRefused(ServiceReference<?> service) {
        var bundle = service.getBundle();
        boolean relevant = service.getProperty(JAKARTA_RS_RESOURCE) != null
                || service.getProperty(JAKARTA_RS_APPLICATION_BASE) != null
                || precedesLogin(service);
        if (!relevant
                || bundle == null
                || bundle.getBundleId() == Constants.SYSTEM_BUNDLE_ID
                || bundle.equals(self)
                || String.valueOf(bundle.getSymbolicName()).startsWith("org.eclipse.osgitech.")) {
            return false;
        }
        var conflict = precedesLogin(service)
                ? Optional.of(
                        "a Preprocessor could run before the login check and is not used; lower its service.ranking")
                : conflict(service, bundle).map(text -> text + " and is not served; give it another path");
        conflict.ifPresent(problem -> PluginFaults.report(
                new PluginOrigin(
                        String.valueOf(bundle.getSymbolicName()),
                        bundle.getVersion().toString(),
                        false),
                problem,
                null));
        return conflict.isPresent();
    }

    private static boolean precedesLogin(ServiceReference<?> service) {
        return service.getProperty(Constants.SERVICE_RANKING) instanceof Integer ranking
                && ranking == Integer.MAX_VALUE
                && Stream.of((String[]) service.getProperty(Constants.OBJECTCLASS))
                        .anyMatch(type -> type.endsWith(".whiteboard.Preprocessor"));
    }

    private Optional<String> conflict(ServiceReference<?> service, Bundle bundle) {
        if (service.getProperty(JAKARTA_RS_APPLICATION_BASE) instanceof String base) {
            var path = JAKARTA_RS_DEFAULT_APPLICATION.equals(service.getProperty(JAKARTA_RS_NAME)) ? "" : base;
            return routes.hiddenByApplication(path)
                    .map(route -> "the REST application at " + base + " would replace the built-in route " + route);
        }
        return defaultPath(service, bundle)
                .flatMap(path -> routes.hiddenByResource(path)
                        .map(route -> "the REST resource " + path + " would replace the built-in route " + route));
    }

    /** Returns the path of a resource; empty if it is unknown, or if the resource belongs to another application than the API. */
    static Optional<String> defaultPath(ServiceReference<?> service, Bundle bundle) {
        var select = service.getProperty(JAKARTA_RS_APPLICATION_SELECT);
        if (select instanceof String filter
                && !filter.contains(JAKARTA_RS_DEFAULT_APPLICATION)
                && !filter.contains("*")) {
            return Optional.empty();
        }
        return path(service, bundle);
    }

    /** Finds the class by name, because getting the service would run the plugin's code. */
    private static Optional<String> path(ServiceReference<?> service, Bundle bundle) {
        var names = new ArrayList<String>();
        if (service.getProperty("component.name") instanceof String component) {
            names.add(component);
        }
        if (service.getProperty(Constants.OBJECTCLASS) instanceof String[] types) {
            names.addAll(List.of(types));
        }
        return load(bundle, names).stream()
                .filter(type -> type.isAnnotationPresent(Path.class))
                .map(type -> type.getAnnotation(Path.class).value())
                .findFirst();
    }

    private static List<Class<?>> load(Bundle bundle, List<String> names) {
        var classes = new ArrayList<Class<?>>();
        for (var name : names) {
            try {
                classes.add(bundle.loadClass(name));
            } catch (ClassNotFoundException | LinkageError | IllegalStateException _) {
                // A component's name need not be that of its class.
            }
        }
        return classes;
    }
}
