package org.quorate.plugins.local;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceListener;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.ComponentConstants;

/** Queries the service registry. A service that is not registered is described by its properties, including {@code objectClass}. */
final class Services {
    private Services() {}

    static Stream<ServiceReference<?>> registered(Bundle bundle) {
        var references = bundle.getState() == Bundle.UNINSTALLED ? null : bundle.getRegisteredServices();
        return references == null ? Stream.empty() : Arrays.stream(references);
    }

    static Stream<ServiceReference<?>> registered(Bundle bundle, Class<?> type) {
        return registered(bundle).filter(service -> types(properties(service)).anyMatch(type.getName()::equals));
    }

    static Map<String, Object> properties(ServiceReference<?> service) {
        return FrameworkUtil.asMap(service.getProperties());
    }

    static Stream<String> types(Map<String, Object> service) {
        return service.get(Constants.OBJECTCLASS) instanceof String[] types ? Arrays.stream(types) : Stream.empty();
    }

    static boolean isComponent(ServiceReference<?> service) {
        return service.getProperty(ComponentConstants.COMPONENT_ID) != null;
    }

    /** Returns the filter for one value of a property. */
    static String term(String property, String value) {
        return "(" + property + "=" + value.replaceAll("[\\\\*()]", "\\\\$0") + ")";
    }

    /** An invalid filter matches nothing, as in the component runtime. */
    static boolean matches(String filter, Map<String, Object> service) {
        try {
            return FrameworkUtil.createFilter(filter).match(FrameworkUtil.asDictionary(service));
        } catch (InvalidSyntaxException _) {
            return false;
        }
    }

    /** Activates a service and calls it. Returns an empty result if the service is absent or its activation fails. */
    static <S, T> Optional<T> call(
            BundleContext context, @Nullable ServiceReference<S> reference, Function<S, T> call) {
        var service = reference == null ? null : context.getService(reference);
        if (service == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(call.apply(service));
        } finally {
            context.ungetService(reference);
        }
    }

    static void listen(BundleContext context, String filter, ServiceListener listener) {
        try {
            context.addServiceListener(listener, filter);
        } catch (InvalidSyntaxException e) {
            throw new IllegalArgumentException(filter, e);
        }
    }
}
