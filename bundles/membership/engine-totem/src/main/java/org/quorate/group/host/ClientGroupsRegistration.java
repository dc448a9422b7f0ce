package org.quorate.group.host;

import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.group.client.ClientGroups;

/** Registers {@link ClientGroups} once {@link TotemGroups} is complete, because its consumers need the ring's other services too. */
@Component
public final class ClientGroupsRegistration {
    private final ServiceRegistration<ClientGroups> registration;

    /** Registers the service. */
    @Activate
    public ClientGroupsRegistration(BundleContext context, @Reference TotemGroups groups) {
        registration = context.registerService(ClientGroups.class, groups.clients(), null);
    }

    @Deactivate
    void close() {
        registration.unregister();
    }
}
