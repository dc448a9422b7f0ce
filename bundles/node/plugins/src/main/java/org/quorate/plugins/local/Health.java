package org.quorate.plugins.local;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleRevision;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.osgi.service.component.runtime.dto.ComponentConfigurationDTO;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFault;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginFaults;
import org.quorate.plugin.PluginException;

/** Decides whether bundles that have just been started work. */
final class Health {
    /** Time for failures that follow the start, such as the first call from another thread. */
    static final Duration SETTLE = Duration.ofMillis(500);

    private static final Duration POLL = Duration.ofMillis(50);

    private final BundleContext context;
    private final Duration timeout;

    Health(BundleContext context, Duration timeout) {
        this.context = context;
        this.timeout = timeout;
    }

    Duration timeout() {
        return timeout;
    }

    /**
     * Returns the interfaces of the node's API and SPI that have a service now. A bundle's own types are left out, because a new version
     * may rename them.
     */
    Set<String> services(Collection<Bundle> providers) {
        var contracts = new HashSet<String>();
        for (var bundle : context.getBundles()) {
            var revision = bundle.adapt(BundleRevision.class);
            if (revision != null && Set.of("org.quorate.api", "org.quorate.spi").contains(Bundles.name(bundle))) {
                revision.getDeclaredCapabilities(PackageNamespace.PACKAGE_NAMESPACE)
                        .forEach(export -> contracts.add(
                                String.valueOf(export.getAttributes().get(PackageNamespace.PACKAGE_NAMESPACE))));
            }
        }
        return providers.stream()
                .flatMap(Health::registered)
                .flatMap(Health::types)
                .filter(type -> contracts.contains(type.substring(0, Math.max(0, type.lastIndexOf('.')))))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static Stream<ServiceReference<?>> registered(Bundle bundle) {
        var references = bundle.getState() == Bundle.UNINSTALLED ? null : bundle.getRegisteredServices();
        return references == null ? Stream.empty() : Arrays.stream(references);
    }

    static Stream<String> types(ServiceReference<?> service) {
        return service.getProperty(Constants.OBJECTCLASS) instanceof String[] types
                ? Arrays.stream(types)
                : Stream.empty();
    }

    /** Waits until the providers have services of all these interfaces. */
    void awaitServices(Collection<Bundle> providers, Set<String> expected)
            throws PluginException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        var missing = new TreeSet<>(expected);
        missing.removeAll(services(providers));
        while (!missing.isEmpty()) {
            if (System.nanoTime() - deadline > 0) {
                throw new PluginException(
                        "the service " + missing.first() + " did not return within " + timeout.toSeconds() + " s");
            }
            Thread.sleep(POLL);
            missing.removeAll(services(providers));
        }
    }

    /** Returns normally if a bundle has neither a failed component nor a fault. */
    void check(Bundle bundle) throws PluginException, InterruptedException {
        var origin = Lifecycle.origin(bundle);
        Optional<String> problem;
        try {
            problem = PluginCalls.call(origin, "a component's constructor", timeout, () -> {
                instantiateServices(bundle);
                return failedComponent(bundle);
            });
        } catch (PluginFaultException e) {
            throw new PluginException(String.valueOf(e.getMessage()));
        }
        problem = problem.or(() -> fault(bundle));
        if (problem.isPresent()) {
            throw new PluginException(origin + " is not healthy: " + problem.get());
        }
    }

    /** Returns the last fault of this version of a bundle. */
    static Optional<String> fault(Bundle bundle) {
        return PluginFaults.last(Bundles.name(bundle))
                .filter(fault ->
                        fault.origin().version().equals(bundle.getVersion().toString()))
                .map(PluginFault::description);
    }

    /** A delayed component would otherwise fail on its first use, when it is too late to roll back. */
    private void instantiateServices(Bundle bundle) {
        registered(bundle)
                .filter(service -> service.getProperty("component.id") != null)
                .forEach(service -> {
                    if (context.getService(service) != null) {
                        context.ungetService(service);
                    }
                });
    }

    private Optional<String> failedComponent(Bundle bundle) {
        var reference = context.getServiceReference(ServiceComponentRuntime.class);
        var runtime = reference == null ? null : context.getService(reference);
        if (runtime == null) {
            return Optional.empty();
        }
        try {
            return runtime.getComponentDescriptionDTOs(bundle).stream()
                    .flatMap(component -> runtime.getComponentConfigurationDTOs(component).stream())
                    .filter(component -> component.state == ComponentConfigurationDTO.FAILED_ACTIVATION)
                    .findFirst()
                    .map(component ->
                            "component " + component.description.name + " failed with " + rootCause(component.failure));
        } finally {
            context.ungetService(reference);
        }
    }

    private static String rootCause(@Nullable String trace) {
        var lines = String.valueOf(trace).lines().toList();
        return lines.reversed().stream()
                .filter(line -> line.startsWith("Caused by: "))
                .findFirst()
                .map(line -> line.substring("Caused by: ".length()))
                .orElse(lines.isEmpty() ? "an exception" : lines.getFirst());
    }
}
