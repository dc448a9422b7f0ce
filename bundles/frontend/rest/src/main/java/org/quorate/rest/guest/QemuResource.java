package org.quorate.rest.guest;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.inventory.Inventory;
import org.quorate.node.NodeIdentity;
import org.quorate.pve.formats.GuestType;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** {@code /nodes/NODE/qemu}: the virtual machines of a node, read-only. */
@Component(service = QemuResource.class)
@JakartarsResource
@Path("nodes/{node}") // a longer path would hide rrddata, which another resource serves
public final class QemuResource {
    private static final String AUDIT = "VM.Audit";
    private static final String GUEST = "/vms/{vmid}";

    private final LocalGuests guests;

    /** Creates the resource. */
    @Activate
    public QemuResource(@Reference NodeIdentity self, @Reference Inventory inventory, @Reference ClusterTree tree) {
        guests = new LocalGuests(GuestType.QEMU, self.name(), inventory, tree);
    }

    /** Lists the virtual machines on which the caller has {@code VM.Audit}. */
    @GET
    @Path("qemu")
    @Allowed(Allowed.USERS)
    public List<GuestReplies.Summary> list(
            @PathParam("node") @Field("node name") String node,
            @QueryParam("full") @Field(value = "accepted for compatibility; has no effect", optional = true) @Nullable
                    Boolean full,
            @Context SecurityContext security) {
        return guests.list((Caller) security.getUserPrincipal());
    }

    /** Lists the paths below a virtual machine. */
    @GET
    @Path("qemu/{vmid}")
    @Allowed(value = AUDIT, path = GUEST)
    public List<GuestReplies.Subdirectory> index(@BeanParam GuestPath guest) {
        guests.read(guest.vmid);
        return GuestReplies.Subdirectory.of("config", "pending", "rrddata", "snapshot", "status");
    }

    /** Lists the paths below {@code status}. */
    @GET
    @Path("qemu/{vmid}/status")
    @Allowed(value = AUDIT, path = GUEST)
    public List<GuestReplies.Subdirectory> statusIndex(@BeanParam GuestPath guest) {
        guests.read(guest.vmid);
        return GuestReplies.Subdirectory.of("current");
    }

    /** Returns the status. */
    @GET
    @Path("qemu/{vmid}/status/current")
    @Allowed(value = AUDIT, path = GUEST)
    public GuestReplies.Status status(@BeanParam GuestPath guest) {
        return guests.status(guest.vmid);
    }

    /** Returns the settings, by default with the pending changes applied. */
    @GET
    @Path("qemu/{vmid}/config")
    @Allowed(value = AUDIT, path = GUEST)
    public GuestReplies.Config config(@BeanParam GuestPath guest, @BeanParam ConfigView view) {
        return guests.config(guest.vmid, view);
    }

    /** Lists the current settings alongside their pending changes. */
    @GET
    @Path("qemu/{vmid}/pending")
    @Allowed(value = AUDIT, path = GUEST)
    public List<GuestReplies.Change> pending(@BeanParam GuestPath guest) {
        return GuestReplies.changes(guests.read(guest.vmid));
    }

    /** Lists the snapshots. */
    @GET
    @Path("qemu/{vmid}/snapshot")
    @Allowed(value = AUDIT, path = GUEST)
    public List<GuestReplies.Snapshot> snapshots(@BeanParam GuestPath guest) {
        return GuestReplies.snapshots(guests.read(guest.vmid));
    }

    /** Explains why the guest agent cannot be queried: status 409 for a stopped guest, otherwise 501. */
    @GET
    @Path("qemu/{vmid}/agent/{command}")
    @Allowed(value = AUDIT, path = GUEST)
    public void agent(@BeanParam GuestPath guest, @PathParam("command") @Field("guest agent command") String command) {
        throw guests.isRunning(guest.vmid)
                ? LocalGuests.unsupported(guest.vmid, "the guest agent")
                : ApiException.conflict("VM " + guest.vmid + " is not running");
    }
}
