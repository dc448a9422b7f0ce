package org.quorate.operations;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.osgi.framework.Bundle;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.containment.PluginOrigin;
import org.quorate.operations.declaration.Declarations;
import org.quorate.spi.operation.OperationProvider;

/** The providers of a node, with the built-in ones first. Thread safe. */
@Component(service = Providers.class)
public final class Providers {
    private final Map<Object, Provider> providers = new LinkedHashMap<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile List<Provider> all = List.of();

    /** Returns a fixed set of providers, for use outside a node. Throws if a declaration is invalid. */
    public static Providers of(OperationProvider... services) {
        var providers = new Providers();
        for (var service : services) {
            var declarations = Declarations.of(service.getClass());
            providers.change(map -> map.put(
                    service,
                    new Provider(
                            service.getClass().getName(),
                            PluginOrigin.of(service),
                            () -> declarations,
                            () -> Optional.of(service))));
        }
        return providers;
    }

    @Reference(
            service = OperationProvider.class,
            cardinality = ReferenceCardinality.MULTIPLE,
            policy = ReferencePolicy.DYNAMIC)
    void addProvider(ServiceReference<OperationProvider> reference) {
        var bundle = reference.getBundle();
        if (bundle == null) {
            return;
        }
        var context = FrameworkUtil.getBundle(Providers.class).getBundleContext();
        var name = Objects.toString(
                reference.getProperty("component.name"), "service " + reference.getProperty("service.id"));
        var origin = PluginOrigin.ofBundle(
                String.valueOf(bundle.getSymbolicName()), bundle.getVersion().toString());
        // The framework releases the service when it is unregistered.
        Supplier<Optional<Object>> service = () -> Optional.ofNullable(context.getService(reference));
        change(map -> map.put(
                reference,
                new Provider(name, origin, () -> Declarations.of(type(bundle, reference, service)), service)));
    }

    void removeProvider(ServiceReference<OperationProvider> reference) {
        change(map -> map.remove(reference));
    }

    private static Class<?> type(Bundle bundle, ServiceReference<?> reference, Supplier<Optional<Object>> service) {
        try {
            return reference.getProperty("component.name") instanceof String name
                    ? bundle.loadClass(name)
                    : service.get().orElseThrow().getClass();
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(
                    "the component must have the name of its class; remove the name from @Component", e);
        }
    }

    private void change(Consumer<Map<Object, Provider>> change) {
        synchronized (providers) {
            change.accept(providers);
            all = providers.values().stream()
                    .sorted(Comparator.comparing(provider -> !provider.origin().builtIn()))
                    .toList();
        }
        listeners.forEach(Runnable::run);
    }

    /** Returns the current providers. */
    public List<Provider> all() {
        return all;
    }

    /** Calls the listener now and after each change, until the result is run. */
    public Runnable watch(Runnable listener) {
        listeners.add(listener);
        listener.run();
        return () -> listeners.remove(listener);
    }
}
