package org.quorate.rest.resource;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Set;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.rest.edit.ConfigFiles;
import org.quorate.rest.edit.UpdateParameters;
import org.quorate.rest.request.OpenParameters;
import org.quorate.rest.request.Repeated;
import org.quorate.spi.rest.Allowed;
import org.quorate.tree.ClusterTree;

/** {@code /cluster/options}: the options in {@code datacenter.cfg}. */
@Component(service = OptionsResource.class)
@JakartarsResource
@Path("cluster/options")
public final class OptionsResource {
    private static final System.Logger LOG = System.getLogger(OptionsResource.class.getName());
    private static final Set<String> PUBLIC_OPTIONS = Set.of("console", "tag-style");

    private final ConfigFiles files;

    /** Creates the resource. */
    @Activate
    public OptionsResource(@Reference ClusterTree tree) {
        this.files = new ConfigFiles(tree);
    }

    /** Returns the options and the digest. Without {@code Sys.Audit}, callers see only those that a user interface needs. */
    @GET
    @Allowed(Allowed.USERS)
    public Map<String, Object> options(@Context SecurityContext caller) {
        var options = DatacenterOptions.read(files.read(DatacenterConfig.FILE));
        if (!caller.isUserInRole("Sys.Audit")) {
            options.keySet().retainAll(PUBLIC_OPTIONS);
        }
        return options;
    }

    /** Sets and removes options. Other lines of the file are unchanged. */
    @PUT
    @Allowed("Sys.Modify")
    @Repeated({
        "crs",
        "ha",
        "migration",
        "next-id",
        "notify",
        "registered-tags",
        "replication",
        "tag-style",
        "u2f",
        "user-tag-access",
        "webauthn"
    })
    public void change(@BeanParam OpenParameters options, @BeanParam UpdateParameters update)
            throws InterruptedException {
        var change = OptionChange.of(options.values(), files.read(DatacenterConfig.FILE));
        files.update(
                DatacenterConfig.FILE,
                update.digest(),
                content -> DatacenterOptions.changed(content, change.values(), update));
        change.warnings().forEach(warning -> LOG.log(Level.WARNING, "PUT /cluster/options: {0}", warning));
    }
}
