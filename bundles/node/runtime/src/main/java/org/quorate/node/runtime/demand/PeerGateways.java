package org.quorate.node.runtime.demand;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.framework.AllServiceListener;
import org.osgi.framework.BundleContext;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.InvalidSyntaxException;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.demand.NodeStart;
import org.quorate.node.demand.OnDemand;
import org.quorate.peer.PeerService;

/**
 * Registers a {@link PeerService} for each service with {@link OnDemand#PEER}, so that a peer's request activates it. This also avoids the
 * reference cycle of a component that both opens and serves connections.
 */
@Component(service = {})
public final class PeerGateways {
    private static final String FILTER = "(" + OnDemand.PEER + "=*)";

    private final BundleContext context;
    private final AllServiceListener listener = this::changed;
    private final Map<ServiceReference<?>, ServiceRegistration<PeerService>> gateways = new ConcurrentHashMap<>();

    /** Called by the component runtime. */
    @Activate
    public PeerGateways(BundleContext context, @Reference DemandService demands) throws InvalidSyntaxException {
        this.context = context;
        context.addServiceListener(listener, FILTER);
        demands.references(null, FILTER).forEach(this::add);
    }

    @Deactivate
    void close() {
        context.removeServiceListener(listener);
        gateways.keySet().forEach(this::remove);
    }

    private void changed(ServiceEvent event) {
        if (event.getType() == ServiceEvent.REGISTERED) {
            add(event.getServiceReference());
        } else if (event.getType() == ServiceEvent.UNREGISTERING) {
            remove(event.getServiceReference());
        }
    }

    private void add(ServiceReference<?> service) {
        var name = service.getProperty(OnDemand.PEER);
        PeerService gateway = connection -> {
            NodeStart.await();
            if (!(context.getService(service) instanceof PeerService target)) {
                throw new IOException("the service " + name + " cannot be activated; see 'quorate bundle diag'");
            }
            target.serve(connection);
        };
        var earlier = gateways.put(
                service,
                context.registerService(
                        PeerService.class, gateway, FrameworkUtil.asDictionary(Map.of(PeerService.NAME, name))));
        if (earlier != null) {
            earlier.unregister();
        }
    }

    private void remove(ServiceReference<?> service) {
        var gateway = gateways.remove(service);
        if (gateway != null) {
            gateway.unregister();
        }
    }
}
