package org.quorate.cluster.operations;

import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Set;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.tree.ClusterTree;

/** The options in {@code datacenter.cfg}. */
@Component
public final class OptionOperations implements OperationProvider {
    private static final System.Logger LOG = System.getLogger(OptionOperations.class.getName());
    private static final Set<String> PUBLIC_OPTIONS = Set.of("console", "tag-style");

    private final ClusterServices services;

    /** Creates the operations. */
    @Activate
    public OptionOperations(@Reference Demands demands) {
        services = new ClusterServices(demands);
    }

    @Operation(
            "Show the options of the datacenter.\nWithout Sys.Audit, callers see only those that a user interface needs.")
    @Route("GET /cluster/options")
    @Command("cluster options show")
    @Command("cluster options")
    @Allowed(Allowed.USERS)
    public Map<String, Object> options(Caller caller) {
        var options = DatacenterOptions.read(files().read(DatacenterConfig.FILE));
        if (!caller.may("Sys.Audit", "/")) {
            options.keySet().retainAll(PUBLIC_OPTIONS);
        }
        return options;
    }

    @Operation(
            "Set and remove options of the datacenter.\nAn example is keyboard=de. Other lines of datacenter.cfg are unchanged.")
    @Route("PUT /cluster/options")
    @Command("cluster options set {KEY=VALUE...}")
    @Allowed("Sys.Modify")
    public void change(OperationContext context, @Keys("""
                    crs PROPERTY,...: the scheduler of HA
                    ha PROPERTY,...: HA settings, such as shutdown_policy=migrate
                    migration PROPERTY,...: the type and network of migrations
                    next-id PROPERTY,...: the lower and upper bound of new guest IDs
                    notify PROPERTY,...: notification settings of Proxmox VE
                    registered-tags TAG,...: tags that need a privilege
                    replication PROPERTY,...: the type and network of replication
                    tag-style PROPERTY,...: the appearance of tags
                    u2f PROPERTY,...: U2F settings of Proxmox VE
                    user-tag-access PROPERTY,...: which tags users may set
                    webauthn PROPERTY,...: WebAuthn settings of Proxmox VE
                    """) OpenParameters options, UpdateParameters update)
            throws InterruptedException {
        var change = OptionChange.of(options.values(), files().read(DatacenterConfig.FILE));
        files().update(
                        DatacenterConfig.FILE,
                        update.digest(),
                        content -> DatacenterOptions.changed(content, change.values(), update));
        change.warnings().forEach(context::warn);
        change.warnings().forEach(warning -> LOG.log(Level.WARNING, "PUT /cluster/options: {0}", warning));
    }

    private ConfigFiles files() {
        return new ConfigFiles(services.core(ClusterTree.class, "cluster file system"));
    }
}
