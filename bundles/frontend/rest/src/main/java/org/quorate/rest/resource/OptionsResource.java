package org.quorate.rest.resource;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.inventory.Inventory;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.pve.formats.FormatException;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** {@code /cluster/options} and {@code /cluster/nextid}: what {@code datacenter.cfg} says. */
@Component(service = OptionsResource.class)
@JakartarsResource
@Path("cluster")
public final class OptionsResource {
    private final ClusterTree tree;
    private final Inventory inventory;

    /** Reads its file. */
    @Activate
    public OptionsResource(@Reference ClusterTree tree, @Reference Inventory inventory) {
        this.inventory = inventory;
        this.tree = tree;
    }

    /** Each as it stands. */
    @GET
    @Path("options")
    @Allowed("Sys.Audit")
    public Map<String, String> options() {
        return read().options();
    }

    /** What is not given stays as it is. */
    @PUT
    @Path("options")
    @Allowed("Sys.Modify")
    public void change(
            @BeanParam DatacenterOptions given,
            @FormParam("delete")
                    @Field(value = "comma-separated options to delete", pattern = "[a-z0-9_, -]*", optional = true)
                    @Nullable
                    String deleted)
            throws InterruptedException {
        var next = given.values();
        var gone = deleted == null ? List.<String>of() : List.of(deleted.split("[, ]+"));
        try {
            tree.update(
                    DatacenterConfig.FILE,
                    content -> DatacenterConfig.parse(content).with(next, gone).bytes());
        } catch (FormatException e) {
            throw ApiException.conflict(DatacenterConfig.FILE + ": " + e.getMessage());
        } catch (TreeException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    private DatacenterConfig read() {
        try {
            return DatacenterConfig.parse(tree.content(DatacenterConfig.FILE));
        } catch (TreeException e) {
            return DatacenterConfig.parse(new byte[0]); // no file, no options
        }
    }

    /** The lowest number that no guest has, or the given one if that is free. */
    @GET
    @Path("nextid")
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
        var options = read();
        long end = options.upperGuestId();
        for (long id = options.lowerGuestId(); id < end; id++) {
            if (!taken.contains(id)) {
                return Long.toString(id);
            }
        }
        throw ApiException.conflict("there is no free VMID below " + end + "; see next-id in datacenter.cfg");
    }
}
