package org.quorate.rest.guest;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.inventory.Inventory;
import org.quorate.pve.formats.BackupJobs;
import org.quorate.rest.edit.ConfigFiles;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.tree.ClusterTree;

/** {@code /cluster/backup-info}: what the configured backup jobs cover. Quorate does not run the jobs. */
@Component(service = BackupInfoResource.class)
@JakartarsResource
@Path("cluster/backup-info")
public final class BackupInfoResource {
    private final Inventory inventory;
    private final ConfigFiles files;

    /** A guest that no enabled backup job selects. */
    public record Uncovered(long vmid, String type, Optional<String> name) implements Reply {}

    /** Creates the resource. */
    @Activate
    public BackupInfoResource(@Reference Inventory inventory, @Reference ClusterTree tree) {
        this.inventory = inventory;
        files = new ConfigFiles(tree);
    }

    /** Lists the guests that the caller may see and that no enabled job selects. */
    @GET
    @Path("not-backed-up")
    @Allowed("Sys.Audit")
    public List<Uncovered> notBackedUp(@Context SecurityContext security) {
        var jobs = new ArrayList<>(BackupJobs.parse(files.read(BackupJobs.FILE)).jobs());
        jobs.addAll(BackupJobs.parseCron(files.read(BackupJobs.CRON_FILE)).jobs());
        return inventory.guests((Caller) security.getUserPrincipal()).stream()
                .filter(guest -> jobs.stream().noneMatch(job -> job.includes(guest.id(), guest.node(), guest.pool())))
                .map(guest -> new Uncovered(guest.id(), guest.type(), guest.name()))
                .toList();
    }
}
