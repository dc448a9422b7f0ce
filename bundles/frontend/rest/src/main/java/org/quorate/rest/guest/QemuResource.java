package org.quorate.rest.guest;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.inventory.Inventory;
import org.quorate.node.NodeIdentity;
import org.quorate.pve.formats.GuestType;
import org.quorate.rest.request.OpenParameters;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** {@code /nodes/NODE/qemu}: the virtual machines of a node. */
@Component(service = QemuResource.class)
@JakartarsResource
@Path("nodes/{node}/qemu")
public final class QemuResource extends GuestResource {
    /** Creates the resource. */
    @Activate
    public QemuResource(
            @Reference NodeIdentity self,
            @Reference Inventory inventory,
            @Reference ClusterTree tree,
            @Reference GuestServices services) {
        super(new LocalGuests(GuestType.QEMU, self.name(), inventory, tree, services));
    }

    /** Resets a virtual machine. */
    @POST
    @Path("{vmid}/status/reset")
    @Allowed(value = POWER, path = GUEST)
    public String reset(
            @BeanParam GuestPath guest, @BeanParam OpenParameters parameters, @Context SecurityContext security)
            throws InterruptedException {
        return power("reset", guest, parameters, security);
    }

    /** Changes the settings as PUT does, and returns a task that logs the changes. */
    @POST
    @Path("{vmid}/config")
    @Allowed(Allowed.USERS)
    public String configureAsTask(
            @BeanParam GuestPath guest,
            @FormParam("background_delay")
                    @Field(value = "accepted for compatibility; has no effect", optional = true)
                    @Nullable
                    Integer delay,
            @BeanParam OpenParameters parameters,
            @Context SecurityContext security)
            throws InterruptedException, IOException {
        var tasks = services.tasks();
        var changes = change(guest, parameters, security);
        return tasks.run(
                "qmconfig",
                String.valueOf(guest.vmid),
                security.getUserPrincipal().getName(),
                changes::forEach);
    }

    /** Explains why the guest agent cannot be queried: status 409 for a stopped guest, otherwise 501. */
    @GET
    @Path("{vmid}/agent/{command}")
    @Allowed(value = AUDIT, path = GUEST)
    public void agent(@BeanParam GuestPath guest, @PathParam("command") @Field("guest agent command") String command)
            throws InterruptedException {
        throw guests.isRunning(guest.vmid)
                ? LocalGuests.unsupported(guest.vmid, "the guest agent")
                : ApiException.conflict("VM " + guest.vmid + " is not running");
    }
}
