package org.quorate.rest.guest;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.inventory.Inventory;
import org.quorate.node.NodeIdentity;
import org.quorate.pve.formats.GuestType;
import org.quorate.spi.rest.Allowed;
import org.quorate.tree.ClusterTree;

/** {@code /nodes/NODE/lxc}: the containers of a node. */
@Component(service = LxcResource.class)
@JakartarsResource
@Path("nodes/{node}/lxc")
public final class LxcResource extends GuestResource {
    /** Creates the resource. */
    @Activate
    public LxcResource(
            @Reference NodeIdentity self,
            @Reference Inventory inventory,
            @Reference ClusterTree tree,
            @Reference GuestServices services) {
        super(new LocalGuests(GuestType.LXC, self.name(), inventory, tree, services));
    }

    /** Lists the interfaces of a stopped container, which has none. Fails with status 501 for a running one. */
    @GET
    @Path("{vmid}/interfaces")
    @Allowed(value = AUDIT, path = GUEST)
    public List<GuestReplies.Interface> interfaces(@BeanParam GuestPath guest) throws InterruptedException {
        if (guests.isRunning(guest.vmid)) {
            throw LocalGuests.unsupported(guest.vmid, "the network interfaces");
        }
        return List.of();
    }
}
