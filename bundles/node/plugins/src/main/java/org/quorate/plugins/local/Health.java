package org.quorate.plugins.local;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleRevision;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFault;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginFaults;
import org.quorate.gate.ConfigurationDelivery;
import org.quorate.plugin.PluginException;

/** Decides whether bundles that have just been started work. */
final class Health {
    /** Time for failures that follow the start, such as the first call from another thread. */
    static final Duration SETTLE = Duration.ofMillis(500);

    private final BundleContext context;
    private final Duration timeout;
    private final ComponentFaults faults;

    /** Whether the node is loading the plugins that it ran before, at a time when most functions do not work yet. */
    private boolean booting;

    Health(BundleContext context, Duration timeout) {
        this.context = context;
        this.timeout = timeout;
        this.faults = new ComponentFaults(context);
        faults.open();
    }

    Duration timeout() {
        return timeout;
    }

    boolean isBooting() {
        return booting;
    }

    void setBooting(boolean booting) {
        this.booting = booting;
    }

    /** Waits until the components have received their current settings. */
    void awaitSettings() throws PluginException, InterruptedException {
        var delivery = delivery();
        if (delivery.isPresent() && !delivery.get().await(timeout)) {
            throw new PluginException("a component did not accept its settings within " + timeout.toSeconds() + " s");
        }
    }

    Optional<ConfigurationDelivery> delivery() {
        return Services.call(context, context.getServiceReference(ConfigurationDelivery.class), service -> service);
    }

    /** Refuses a plugin with a component that can never be activated. Needs no started bundle. */
    static Optional<String> unloadable(Bundle bundle) {
        return Optional.of(bundle)
                .filter(Bundles::isManaged)
                .flatMap(Declarations::unloadable)
                .map(problem -> Lifecycle.origin(bundle) + " is not healthy: " + problem);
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
                .flatMap(Services::registered)
                .map(Services::properties)
                .flatMap(Services::types)
                .filter(type -> contracts.contains(type.substring(0, Math.max(0, type.lastIndexOf('.')))))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns normally if a bundle has neither a failed component nor a fault. A restored built-in bundle stays idle. */
    void check(Bundle bundle) throws PluginException, InterruptedException {
        activate(bundle, _ -> Bundles.isManaged(bundle));
        var problem = ComponentState.of(context, List.of(bundle)).stream()
                .flatMap(component -> component.failure().stream())
                .findFirst()
                .or(() -> fault(bundle));
        if (problem.isPresent()) {
            throw new PluginException(Lifecycle.origin(bundle) + " is not healthy: " + problem.get());
        }
    }

    /**
     * Activates the selected delayed components of a bundle, and updates its faults.
     *
     * @throws PluginException if a constructor blocks
     */
    void activate(Bundle bundle, Predicate<ServiceReference<?>> selected) throws PluginException, InterruptedException {
        try {
            PluginCalls.run(Lifecycle.origin(bundle), "a component's constructor", timeout, () -> {
                faults.instantiate(bundle, selected);
                faults.scan(List.of(bundle));
            });
        } catch (PluginFaultException e) {
            throw new PluginException(String.valueOf(e.getMessage()));
        }
    }

    /** Describes a failed component of a bundle, or else its last fault. Does not block. */
    static Optional<String> fault(Bundle bundle) {
        return ComponentFaults.of(bundle).or(() -> callFault(bundle));
    }

    /** Returns the last fault in a call of this version of a bundle. */
    static Optional<String> callFault(Bundle bundle) {
        return PluginFaults.last(Bundles.name(bundle))
                .filter(fault ->
                        fault.origin().version().equals(bundle.getVersion().toString())
                                && !ComponentFaults.isCopy(fault))
                .map(PluginFault::description);
    }
}
