package org.quorate.plugins.local;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkEvent;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.service.component.runtime.ServiceComponentRuntime;
import org.quorate.containment.ConditionStates;
import org.quorate.containment.PluginFault;
import org.quorate.containment.PluginFaults;
import org.quorate.threads.Supervised;

/**
 * Records the plugins' components whose activation fails. A record lasts until the component is active or its bundle stops, so it outlives
 * a change of leader. Thread safe.
 */
final class ComponentFaults {
    private static final Pattern DESCRIPTION = Pattern.compile("component \\S+ failed with ");

    /** By {@link ComponentState#key}. {@link PluginFaults} cannot distinguish bundles of one name. */
    private static final Map<String, ComponentState> FAILED = new ConcurrentSkipListMap<>();

    private static final Duration RESCAN = Duration.ofSeconds(1);

    private final BundleContext context;
    private final AtomicBoolean rescanDue = new AtomicBoolean();

    ComponentFaults(BundleContext context) {
        this.context = context;
    }

    /** Follows the component runtime, which changes a property of its service a few seconds after components have changed. */
    void open() {
        Services.listen(
                context, Services.term(Constants.OBJECTCLASS, ServiceComponentRuntime.class.getName()), event -> {
                    if (event.getType() == ServiceEvent.MODIFIED) {
                        scan(List.of(context.getBundles()));
                    }
                });
        // The failure of a delayed component shows only as an error of its service factory.
        context.addFrameworkListener(event -> {
            if (event.getType() == FrameworkEvent.ERROR) {
                scan(List.of(context.getBundles()));
            }
        });
        context.addBundleListener((SynchronousBundleListener) event -> {
            if (event.getType() == BundleEvent.STOPPED || event.getType() == BundleEvent.STARTING) {
                FAILED.values().removeIf(failed -> failed.bundle().equals(event.getBundle()));
            } else if (event.getType() == BundleEvent.STOPPING
                    && event.getBundle().equals(context.getBundle())) {
                ConditionStates.inspectWith(_ -> {});
            }
        });
        ConditionStates.inspectWith(subscriber -> {
            if (subscriber instanceof Bundle bundle && Bundles.isManaged(bundle)) {
                instantiate(
                        bundle,
                        service -> service.getProperty("osgi.ds.satisfying.condition.target") instanceof String target
                                && Standby.CONDITIONS.stream().anyMatch(target::contains));
                scan(List.of(bundle));
            }
        });
    }

    /** Activates delayed components, which would otherwise fail on their first use, when it is too late to roll back. May block. */
    void instantiate(Bundle bundle, Predicate<ServiceReference<?>> selected) {
        Services.registered(bundle)
                .filter(Services::isComponent)
                .filter(selected)
                .forEach(service -> Services.call(context, service, _ -> true));
    }

    /** Updates the records of the plugins among these bundles. */
    void scan(Collection<Bundle> bundles) {
        for (var component : ComponentState.of(
                context, bundles.stream().filter(Bundles::isManaged).toList())) {
            var origin = Lifecycle.origin(component.bundle());
            var failure = component.failure();
            if (failure.isPresent()) {
                var previous = FAILED.put(component.key(), component);
                if (previous == null || !previous.failure().equals(failure)) {
                    var _ = PluginFaults.report(origin, failure.get(), null);
                }
            } else if (component.isActivating()) {
                scheduleRescan();
            } else if (component.isActive()
                    && FAILED.remove(component.key()) != null
                    && PluginFaults.last(origin.name())
                            .filter(ComponentFaults::isCopy)
                            .isPresent()) {
                PluginFaults.clear(origin.name());
            }
        }
    }

    /** The runtime announces that an activation begins, but not that it fails. */
    private void scheduleRescan() {
        if (rescanDue.compareAndSet(false, true)) {
            Thread.ofVirtual()
                    .name("quorate-component-rescan")
                    .inheritInheritableThreadLocals(false)
                    .start(Supervised.logged(() -> {
                        try {
                            Thread.sleep(RESCAN);
                            rescanDue.set(false);
                            scan(List.of(context.getBundles()));
                        } catch (InterruptedException | IllegalStateException _) {
                            // the plugin manager has stopped
                        }
                    }));
        }
    }

    static boolean hasFailed(ComponentState component) {
        return component.failure().isPresent() || FAILED.containsKey(component.key());
    }

    static Optional<String> of(Bundle bundle) {
        return FAILED.values().stream()
                .filter(failed -> failed.bundle().equals(bundle))
                .findFirst()
                .flatMap(ComponentState::failure);
    }

    /** Returns whether a fault was reported by this class. */
    static boolean isCopy(PluginFault fault) {
        return DESCRIPTION.matcher(fault.description()).lookingAt();
    }
}
