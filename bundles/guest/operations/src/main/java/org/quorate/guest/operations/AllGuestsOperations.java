package org.quorate.guest.operations;

import static org.quorate.guest.operations.GuestOptions.START_ALL;
import static org.quorate.guest.operations.GuestOptions.STOP_ALL;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.inventory.Inventory;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.formats.BackupJobs;
import org.quorate.pve.formats.GuestSelection;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Unsupported;
import org.quorate.spi.operation.UsageExitCode;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** The operations on guests of both types. The service checks the privileges that depend on {@code vms}. */
@Component
@UsageExitCode(GuestServices.USAGE)
public final class AllGuestsOperations implements OperationProvider {
    private final GuestServices services;
    private final Inventory inventory;
    private final ConfigFiles files;

    /** A guest that no enabled backup job selects. */
    public record Uncovered(long vmid, String type, Optional<String> name) implements Reply {}

    /** Creates the operations. */
    @Activate
    public AllGuestsOperations(
            @Reference GuestServices services, @Reference Inventory inventory, @Reference ClusterTree tree) {
        this.services = services;
        this.inventory = inventory;
        files = new ConfigFiles(tree);
    }

    @Operation("Start the guests that have onboot=1, in their startup order.")
    @Route("POST /nodes/{node}/startall")
    @Command(value = "guest|pvenode startall", view = "follow")
    @Allowed(Allowed.USERS)
    @Unsupported("max-workers")
    public String startAll(OperationContext context, @Keys(START_ALL) OpenParameters options)
            throws InterruptedException {
        return GuestServices.call(
                context, options.values(), values -> services.guests().startAll(context.caller(), values));
    }

    @Operation("Shut down all guests of this node, in reverse startup order.")
    @Route("POST /nodes/{node}/stopall")
    @Command(value = "guest|pvenode stopall", view = "follow")
    @Allowed(Allowed.USERS)
    @Unsupported("max-workers")
    public String stopAll(OperationContext context, @Keys(STOP_ALL) OpenParameters options)
            throws InterruptedException {
        return GuestServices.call(
                context, options.values(), values -> services.guests().stopAll(context.caller(), values));
    }

    @Operation(
            "Back up running or stopped guests of this node, each to one archive.\nThis is the program vzdump. Restore with qmrestore or pct restore.")
    @Route("POST /nodes/{node}/vzdump")
    @Command(value = "guest backup {vmid...}", view = "follow")
    @Allowed(Allowed.USERS)
    @Unsupported("""
            exclude-path fleecing ionice=7 lockwait=180 mailnotification=always mailto
            notification-mode=auto pbs-change-detection-mode performance pigz=0 quiet=0
            script stdexcludes=1 stdout=0 stop=0 zstd=1""")
    public String backUp(
            OperationContext context,
            @Field(value = "guest IDs", optional = true) List<String> vmid,
            @Keys({GuestOptions.BACKUP, GuestOptions.RETENTION, GuestOptions.BANDWIDTH}) OpenParameters options)
            throws InterruptedException {
        return GuestServices.call(
                context,
                ImageOperations.with(options, Map.of("vmid", String.join(",", vmid))),
                values -> services.guests().backUp(context.caller(), values));
    }

    @Operation(
            "Read a whole archive of vzdump, and check its checksums.\nA failure marks the archive as damaged, and a later success removes the mark.")
    @Route("POST /nodes/{node}/vzdump/verify")
    @Command(value = "guest verify-backup {archive}", view = "follow")
    @Allowed(Allowed.USERS)
    public String verifyBackup(
            OperationContext context,
            @Field(value = "volume ID or path of the archive", longest = 4096) String archive,
            @Keys(GuestOptions.BANDWIDTH) OpenParameters options)
            throws InterruptedException {
        return GuestServices.call(
                context,
                ImageOperations.with(options, Map.of("archive", archive)),
                values -> services.guests().verifyBackup(context.caller(), values));
    }

    @Operation("List the guests of the cluster that no enabled backup job selects.")
    @Route("GET /cluster/backup-info/not-backed-up")
    @Command("guest not-backed-up")
    @Allowed("Sys.Audit")
    public List<Uncovered> notBackedUp(Caller caller) {
        var jobs = new ArrayList<>(BackupJobs.parse(files.read(BackupJobs.FILE)).jobs());
        jobs.addAll(BackupJobs.parseCron(files.read(BackupJobs.CRON_FILE)).jobs());
        var selections =
                jobs.stream().map(job -> GuestSelection.of(job.options())).toList();
        return inventory.guests(caller).stream()
                .filter(guest ->
                        selections.stream().noneMatch(job -> job.includes(guest.id(), guest.node(), guest.pool())))
                .map(guest -> new Uncovered(guest.id(), guest.type(), guest.name()))
                .toList();
    }

    ProgramResult follow(String result) throws InterruptedException {
        return services.follow(result);
    }
}
