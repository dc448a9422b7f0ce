package org.quorate.rest.guest;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.inventory.Inventory;
import org.quorate.node.NodeIdentity;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** {@code /nodes/NODE/lxc}: the containers of a node, read-only. */
@Component(service = LxcResource.class)
@JakartarsResource
@Path("nodes/{node}") // a longer path would hide rrddata, which another resource serves
public final class LxcResource {
    private static final String AUDIT = "VM.Audit";
    private static final String GUEST = "/vms/{vmid}";

    private final LocalGuests guests;

    /** Creates the resource. */
    @Activate
    public LxcResource(@Reference NodeIdentity self, @Reference Inventory inventory, @Reference ClusterTree tree) {
        guests = new LocalGuests(GuestType.LXC, self.name(), inventory, tree);
    }

    /** Lists the containers on which the caller has {@code VM.Audit}. */
    @GET
    @Path("lxc")
    @Allowed(Allowed.USERS)
    public List<GuestReplies.Summary> list(
            @PathParam("node") @Field("node name") String node, @Context SecurityContext security) {
        return guests.list((Caller) security.getUserPrincipal());
    }

    /** Lists the paths below a container. */
    @GET
    @Path("lxc/{vmid}")
    @Allowed(value = AUDIT, path = GUEST)
    public List<GuestReplies.Subdirectory> index(@BeanParam GuestPath guest) {
        guests.read(guest.vmid);
        return GuestReplies.Subdirectory.of("config", "interfaces", "pending", "rrddata", "snapshot", "status");
    }

    /** Lists the paths below {@code status}. */
    @GET
    @Path("lxc/{vmid}/status")
    @Allowed(value = AUDIT, path = GUEST)
    public List<GuestReplies.Subdirectory> statusIndex(@BeanParam GuestPath guest) {
        guests.read(guest.vmid);
        return GuestReplies.Subdirectory.of("current");
    }

    /** Returns the status. */
    @GET
    @Path("lxc/{vmid}/status/current")
    @Allowed(value = AUDIT, path = GUEST)
    public GuestReplies.Status status(@BeanParam GuestPath guest) {
        return guests.status(guest.vmid);
    }

    /** Returns the settings, by default with the pending changes applied. */
    @GET
    @Path("lxc/{vmid}/config")
    @Allowed(value = AUDIT, path = GUEST)
    public GuestReplies.Config config(@BeanParam GuestPath guest, @BeanParam ConfigView view) {
        return guests.config(guest.vmid, view);
    }

    /** Lists the current settings alongside their pending changes. */
    @GET
    @Path("lxc/{vmid}/pending")
    @Allowed(value = AUDIT, path = GUEST)
    public List<GuestReplies.Change> pending(@BeanParam GuestPath guest) {
        return GuestReplies.changes(guests.read(guest.vmid));
    }

    /** Lists the snapshots. */
    @GET
    @Path("lxc/{vmid}/snapshot")
    @Allowed(value = AUDIT, path = GUEST)
    public List<GuestReplies.Snapshot> snapshots(@BeanParam GuestPath guest) {
        return GuestReplies.snapshots(guests.read(guest.vmid));
    }

    /** Lists the interfaces of a stopped container, which has none. Fails with status 501 for a running one. */
    @GET
    @Path("lxc/{vmid}/interfaces")
    @Allowed(value = AUDIT, path = GUEST)
    public List<GuestReplies.Interface> interfaces(@BeanParam GuestPath guest) {
        if (guests.isRunning(guest.vmid)) {
            throw LocalGuests.unsupported(guest.vmid, "the network interfaces");
        }
        return List.of();
    }
}
