package org.quorate.guest.operations;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.guest.BackupSchedule;
import org.quorate.inventory.Guest;
import org.quorate.inventory.Inventory;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.JobsConfig;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** Starts backup jobs, and shows their guests, volumes and results. */
@Component
public final class BackupRunOperations implements OperationProvider {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");

    private final Demands demands;
    private final Inventory inventory;
    private final ConfigFiles files;

    /** The state of one guest in one job. Times are seconds since the epoch. */
    public record GuestState(
            String id,
            long vmid,
            String node,
            String state,
            @JsonName("last-success") Optional<Long> lastSuccess,
            @JsonName("last-try") Optional<Long> lastTry,
            Optional<String> error)
            implements Reply {}

    /** The guests of a job. */
    public record Included(List<IncludedGuest> children) implements Reply {}

    /** A guest with its volumes. The type of one that does not exist is {@code unknown}. */
    public record IncludedGuest(long id, Optional<String> name, String type, List<IncludedVolume> children)
            implements Reply {}

    /** A disk, whose ID is {@code VMID:KEY}. */
    public record IncludedVolume(String id, String name, boolean included, String reason) implements Reply {}

    /** Creates the operations. */
    @Activate
    public BackupRunOperations(
            @Reference Demands demands, @Reference Inventory inventory, @Reference ClusterTree tree) {
        this.demands = demands;
        this.inventory = inventory;
        files = new ConfigFiles(tree);
    }

    @Operation("Run a backup job now, even if it is disabled.\nEach node that is online starts a task for its guests.")
    @Route("POST /cluster/backup/{id}/run")
    @Command("backup-job run {id}")
    @Allowed("Sys.Modify")
    public void run(@Field("job ID") BackupJobId id, OperationContext context) throws InterruptedException {
        var job = id.in(config());
        BackupJobEdit.authorize(context.caller(), job);
        GuestServices.call(context, Map.of(), _ -> {
            schedule().runNow(job.id());
            return true;
        });
    }

    @Operation("Show the last backup of each guest that a job covers, on all nodes.")
    @Route("GET /cluster/backup-info/status")
    @Command(value = "backup-job status {id}", view = "table")
    @Allowed("Sys.Audit")
    public List<GuestState> status(@Field("show only this job") Optional<BackupJobId> id, OperationContext context)
            throws InterruptedException {
        var config = config();
        var only = id.map(given -> given.in(config).id());
        if (config.jobs().isEmpty()) {
            return List.of(); // The feature stays idle.
        }
        return GuestServices.call(context, Map.of(), _ -> schedule().status()).stream()
                .filter(status -> only.orElse(status.job()).equals(status.job()))
                .filter(status -> context.caller().may("VM.Audit", "/vms/" + status.guest()))
                .map(status -> new GuestState(
                        status.job(),
                        status.guest(),
                        status.node(),
                        status.state(),
                        status.lastSuccess().map(Instant::getEpochSecond),
                        status.lastTry().map(Instant::getEpochSecond),
                        status.error()))
                .toList();
    }

    @Operation("List the guests of a backup job, and which of their disks it saves.")
    @Route("GET /cluster/backup/{id}/included_volumes")
    @Command(value = "backup-job volumes {id}", view = "volumes")
    @Allowed("Sys.Audit")
    public Included included(Caller caller, @Field("job ID") BackupJobId id) {
        var selection = id.in(config()).selection();
        var guests = new TreeMap<Long, IncludedGuest>();
        if (!selection.all()) {
            var existing = inventory.guestIds();
            selection.listed().stream()
                    .filter(vmid -> !existing.contains(vmid))
                    .forEach(vmid -> guests.put(vmid, new IncludedGuest(vmid, Optional.empty(), "unknown", List.of())));
        }
        inventory.guests(caller).stream()
                .filter(guest -> selection.includes(guest.id(), guest.node(), guest.pool()))
                .forEach(guest -> guests.put(
                        guest.id(), new IncludedGuest(guest.id(), guest.name(), guest.type(), disks(guest))));
        return new Included(List.copyOf(guests.values()));
    }

    private List<IncludedVolume> disks(Guest guest) {
        var type = GuestType.of(guest.type());
        var settings = files.view()
                .guests()
                .find(guest.id())
                .map(file -> file.config().current().asText())
                .orElse(Map.of());
        var disks = new ArrayList<IncludedVolume>();
        settings.forEach((key, value) -> {
            if (GuestDisk.isDisk(type, key)) {
                try {
                    var disk = GuestDisk.parse(key, value);
                    var omission = omission(disk);
                    if (!disk.isCdrom()) {
                        disks.add(new IncludedVolume(
                                guest.id() + ":" + key, disk.volume(), omission.isEmpty(), omission.orElse("default")));
                    }
                } catch (FormatException _) {
                    disks.add(new IncludedVolume(guest.id() + ":" + key, value, false, "invalid"));
                }
            }
        });
        return disks;
    }

    private static Optional<String> omission(GuestDisk disk) {
        if (disk.isUnused()) {
            return Optional.of("unused disk");
        }
        if (disk.volumeId().isEmpty()) {
            return Optional.of("not a volume");
        }
        return disk.flag("backup", true) ? Optional.empty() : Optional.of("backup=no");
    }

    private BackupSchedule schedule() {
        return demands.find(BackupSchedule.class).orElseThrow(() -> OperationException.unavailable("guests"));
    }

    private JobsConfig config() {
        return files.view().jobs();
    }

    static ProgramResult table(List<GuestState> result) {
        var table = new Table("JobID", "VMID", "Node", "State", "LastSuccess", "Error");
        for (var guest : result) {
            table.row(
                    Table.printable(guest.id),
                    Long.toString(guest.vmid),
                    Table.printable(guest.node),
                    guest.state,
                    time(guest.lastSuccess),
                    Table.printable(guest.error.orElse("")));
        }
        return ProgramResult.of(ProgramResult.OK, table.toString(), result);
    }

    static ProgramResult volumes(Included result) {
        var table = new Table("Disk", "Volume", "Saved");
        for (var guest : result.children) {
            if (guest.children.isEmpty()) {
                table.row(Long.toString(guest.id), "-", guest.type.equals("unknown") ? "no (does not exist)" : "yes");
            }
            guest.children.forEach(disk ->
                    table.row(disk.id, Table.printable(disk.name), disk.included ? "yes" : "no (" + disk.reason + ")"));
        }
        return ProgramResult.of(ProgramResult.OK, table.toString(), result);
    }

    static String time(Optional<Long> seconds) {
        return seconds.map(time -> TIME.format(Instant.ofEpochSecond(time).atZone(ZoneId.systemDefault())))
                .orElse("-");
    }
}
