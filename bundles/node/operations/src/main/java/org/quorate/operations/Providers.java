package org.quorate.operations;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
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

    /** When each bundle was installed, by ID. */
    private final Map<Long, Long> installed = new ConcurrentHashMap<>();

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
                            Optional.empty(),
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
        // A replacement of a built-in bundle can declare other commands than the index lists.
        boolean original = bundle.getLocation().startsWith("reference:") && !isUpdated(bundle);
        Supplier<Declarations> inspection = () -> Declarations.of(type(bundle, reference, service));
        var provider = new Provider(
                name,
                origin,
                OperationIndex.INSTALLED.commandsOf(name).filter(_ -> original),
                origin.builtIn() ? inspection : () -> requireFree(origin, inspection.get()),
                service);
        if (!origin.builtIn()) {
            provider.declarations(); // reports a fault while the plugin is being installed
        }
        change(map -> map.put(reference, provider));
    }

    private boolean isUpdated(Bundle bundle) {
        return installed.computeIfAbsent(bundle.getBundleId(), _ -> bundle.getLastModified())
                != bundle.getLastModified();
    }

    /** Refuses the declarations of a plugin if the distribution or another plugin has one of their routes or commands. */
    private Declarations requireFree(PluginOrigin plugin, Declarations declared) {
        var others = all.stream()
                .filter(other ->
                        !other.origin().builtIn() && !other.origin().name().equals(plugin.name()))
                .toList();
        var index = OperationIndex.INSTALLED;
        for (var route : declared.routes()) {
            refuse(
                    "route " + route,
                    Stream.concat(
                            index.routes(route.method())
                                    .filter(entry -> entry.path().overlaps(route.path()))
                                    .map(OperationIndex.Entry::bundle),
                            others.stream()
                                    .filter(other -> other.declarations().routes().stream()
                                            .anyMatch(theirs -> theirs.method().equals(route.method())
                                                    && theirs.path().overlaps(route.path())))
                                    .map(other -> other.origin().name())));
        }
        for (var command : declared.commands()) {
            var name = command.syntax().shellName();
            refuse(
                    "command " + name,
                    Stream.concat(
                            index.entries().stream()
                                    .filter(entry -> entry.name().equals(name))
                                    .map(OperationIndex.Entry::bundle),
                            others.stream()
                                    .filter(other -> other.commandNames().contains(name))
                                    .map(other -> other.origin().name())));
        }
        return declared;
    }

    private static void refuse(String subject, Stream<String> owners) {
        owners.findFirst().ifPresent(owner -> {
            throw new IllegalArgumentException("the " + subject + " belongs to " + owner + "; choose another name");
        });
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
