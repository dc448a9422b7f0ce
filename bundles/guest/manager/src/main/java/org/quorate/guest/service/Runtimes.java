package org.quorate.guest.service;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.ComponentServiceObjects;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.guest.GuestRuntime;

/** Finds the runtime of each type of guest. A runtime is activated only when it is first needed. */
@Component(service = Runtimes.class)
public final class Runtimes {
    private final Map<ServiceReference<GuestRuntime>, ComponentServiceObjects<GuestRuntime>> plugins = new HashMap<>();
    private final Map<ServiceReference<GuestRuntime>, GuestRuntime> activated = new ConcurrentHashMap<>();

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    synchronized void addRuntime(ComponentServiceObjects<GuestRuntime> plugin) {
        plugins.put(plugin.getServiceReference(), plugin);
    }

    synchronized void removeRuntime(ComponentServiceObjects<GuestRuntime> plugin) {
        plugins.remove(plugin.getServiceReference());
        activated.remove(plugin.getServiceReference());
    }

    Optional<GuestRuntime> find(GuestType type) {
        return best(type).map(this::activate);
    }

    private synchronized Optional<ComponentServiceObjects<GuestRuntime>> best(GuestType type) {
        return plugins.keySet().stream()
                .filter(reference -> type.id().equals(reference.getProperty(GuestRuntime.TYPE)))
                .max(Comparator.naturalOrder())
                .map(plugins::get);
    }

    /** Runs the plugin's activation without holding the lock. */
    private @Nullable GuestRuntime activate(ComponentServiceObjects<GuestRuntime> plugin) {
        var reference = plugin.getServiceReference();
        var runtime = activated.get(reference);
        if (runtime == null) {
            try {
                runtime = plugin.getService();
            } catch (IllegalStateException _) {
                return null; // the plugin has been removed
            }
            synchronized (this) {
                if (runtime != null && plugins.containsKey(reference)) {
                    activated.put(reference, runtime);
                }
            }
        }
        return runtime;
    }
}
