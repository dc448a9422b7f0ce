package org.quorate.rest.resource;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.inventory.Inventory;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.rest.edit.ConfigFiles;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** {@code /cluster/nextid}: a free id for a new guest. */
@Component(service = NextIdResource.class)
@JakartarsResource
@Path("cluster/nextid")
public final class NextIdResource {
    private final ConfigFiles files;
    private final Inventory inventory;

    /** Creates the resource. */
    @Activate
    public NextIdResource(@Reference ClusterTree tree, @Reference Inventory inventory) {
        this.files = new ConfigFiles(tree);
        this.inventory = inventory;
    }

    /** Returns the lowest free id, or the given one if it is free. */
    @GET
    @Allowed(Allowed.USERS)
    public String nextId(
            @QueryParam("vmid")
                    @Field(value = "VMID to check for availability", least = 100, most = 999_999_999, optional = true)
                    @Nullable
                    Long wanted) {
        var taken = inventory.guestIds();
        if (wanted != null) {
            if (taken.contains(wanted)) {
                throw ApiException.invalid("vmid", "VM " + wanted + " already exists");
            }
            return wanted.toString();
        }
        var options = DatacenterConfig.parse(files.read(DatacenterConfig.FILE));
        long end = options.upperGuestId();
        for (long id = options.lowerGuestId(); id < end; id++) {
            if (!taken.contains(id)) {
                return Long.toString(id);
            }
        }
        throw ApiException.conflict("there is no free VMID below " + end + "; see next-id in datacenter.cfg");
    }
}
