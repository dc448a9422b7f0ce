package org.quorate.node.runtime.demand;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.NodeStart;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.status.ClusterStatus;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Looks up services, which the framework releases when they are unregistered. Has no references, so that any component can depend on it. */
@Component(service = {Demands.class, DemandService.class})
public final class DemandService implements Demands {
    private final BundleContext context;
    private final Set<Subsystem> configured = ConcurrentHashMap.newKeySet();

    /** Called by the component runtime. */
    @Activate
    public DemandService(BundleContext context) {
        this.context = context;
    }

    /** The subsystems that the {@link Starter} has found configured. */
    Set<Subsystem> configured() {
        return configured;
    }

    @Override
    public boolean isConfigured(Subsystem subsystem) {
        if (!configured.contains(subsystem)
                && !NodeStart.isUnderWay()
                && Triggers.of(subsystem).matchMachine()) {
            configured.add(subsystem);
        }
        return configured.contains(subsystem);
    }

    @Override
    public boolean has(Class<?> type) {
        return context.getServiceReference(type) != null;
    }

    @Override
    public <T> Optional<T> find(Class<T> type) {
        return Optional.ofNullable(context.getServiceReference(type)).map(context::getService);
    }

    @Override
    public <T> Optional<T> ifConfigured(Class<T> type, Map<String, ?> properties) {
        if (!isConfigured(Subsystem.valueOf(String.valueOf(properties.get(OnDemand.PROPERTY))))) {
            return Optional.empty();
        }
        for (var reference : references(type.getName(), "(service.id=" + properties.get(Constants.SERVICE_ID) + ")")) {
            var service = context.getService(reference);
            if (service != null) {
                return Optional.of(type.cast(service));
            }
            if (reference.getBundle() != null) {
                throw new IllegalStateException(
                        properties.get("component.name") + " cannot be activated; see 'quorate bundle diag'");
            }
        }
        return Optional.empty();
    }

    List<ServiceReference<?>> references(@Nullable String type, String filter) {
        try {
            var found = context.getAllServiceReferences(type, filter);
            return found == null ? List.of() : List.of(found);
        } catch (InvalidSyntaxException e) {
            throw new IllegalArgumentException(filter, e);
        }
    }

    @Override
    public Optional<String> usage(Subsystem subsystem) {
        var tree = find(ClusterTree.class);
        var home = find(NodeHome.class);
        var status = find(ClusterStatus.class);
        var self = find(NodeIdentity.class);
        if (tree.isEmpty() || home.isEmpty() || status.isEmpty() || self.isEmpty()) {
            return Optional.of("the cluster's configuration is not available; see 'quorate doctor'");
        }
        try {
            return new Usage(new NodeFiles(tree.get(), home.get().root()), status.get(), self.get()).of(subsystem);
        } catch (TreeException e) {
            return Optional.of("the cluster's configuration cannot be read (" + e.getMessage() + "); try again");
        }
    }
}
