package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.inventory.Inventory;
import org.quorate.inventory.NodeDirectory;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;

/** {@code /cluster/resources}: all nodes, guests, pools, storage and zones in one list. */
@Component(service = ResourcesResource.class)
@JakartarsResource
@Path("cluster/resources")
public final class ResourcesResource {
    private final NodeDirectory nodes;
    private final Inventory inventory;

    /** Creates the resource. */
    @Activate
    public ResourcesResource(@Reference NodeDirectory nodes, @Reference Inventory inventory) {
        this.nodes = nodes;
        this.inventory = inventory;
    }

    /** Lists the resources that the caller may see. */
    @GET
    @Allowed(Allowed.USERS)
    public List<ResourceReply> resources(
            @QueryParam("type")
                    @Field(
                            value = "resource type to list",
                            pattern = "vm|storage|node|sdn",
                            rule = "vm, storage, node or sdn",
                            optional = true)
                    @Nullable
                    String type,
            @Context SecurityContext security) {
        var caller = (Caller) security.getUserPrincipal();
        var resources = new ArrayList<ResourceReply>();
        if (type == null || type.equals("vm")) {
            inventory.guests(caller).forEach(guest -> resources.add(ResourceReply.GuestItem.of(guest)));
        }
        if (type == null) {
            inventory.pools(caller).forEach(pool -> resources.add(ResourceReply.PoolItem.of(pool)));
        }
        if (type == null || type.equals("storage")) {
            inventory.storages(caller).forEach(storage -> resources.add(ResourceReply.StorageItem.of(storage)));
        }
        if (type == null || type.equals("sdn")) {
            inventory.zones(caller).forEach(zone -> resources.add(ResourceReply.ZoneItem.of(zone)));
        }
        if (type == null || type.equals("node")) {
            for (var summary : nodes.summaries(caller)) {
                resources.add(ResourceReply.NodeItem.of(
                        summary, inventory.haState(summary.node().name())));
            }
        }
        return resources;
    }
}
