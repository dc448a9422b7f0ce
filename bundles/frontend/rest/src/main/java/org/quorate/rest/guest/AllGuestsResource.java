package org.quorate.rest.guest;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.rest.request.OpenParameters;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /nodes/NODE/startall} and {@code stopall}. The service checks the privileges, which depend on {@code vms}. */
@Component(service = AllGuestsResource.class)
@JakartarsResource
@Path("nodes/{node}")
public final class AllGuestsResource {
    private final GuestServices services;

    /** Creates the resource. */
    @Activate
    public AllGuestsResource(@Reference GuestServices services) {
        this.services = services;
    }

    /** Starts the {@code onboot} guests in their startup order, and returns the UPID. */
    @POST
    @Path("startall")
    @Allowed(Allowed.USERS)
    public String startAll(
            @PathParam("node") @Field("node name") String node,
            @BeanParam OpenParameters parameters,
            @Context SecurityContext security)
            throws InterruptedException {
        return GuestServices.call(security, parameters, services.guests()::startAll);
    }

    /** Shuts the guests down in the reverse order, and returns the UPID. */
    @POST
    @Path("stopall")
    @Allowed(Allowed.USERS)
    public String stopAll(
            @PathParam("node") @Field("node name") String node,
            @BeanParam OpenParameters parameters,
            @Context SecurityContext security)
            throws InterruptedException {
        return GuestServices.call(security, parameters, services.guests()::stopAll);
    }
}
