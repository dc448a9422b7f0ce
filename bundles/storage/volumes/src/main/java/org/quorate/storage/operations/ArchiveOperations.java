package org.quorate.storage.operations;

import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.Retention;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationException.Kind;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Vmid;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volumes;
import org.quorate.storage.backup.NodeArchives;
import org.quorate.storage.driver.ArchiveFile;
import org.quorate.tasks.Tasks;
import org.quorate.tree.ClusterTree;

/** Prunes the archives of {@code vzdump}, and reads and sets their attributes. */
@Component
public final class ArchiveOperations implements OperationProvider {
    private static final int MAX_NAME_CHARS = 1024;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");

    private final NodeArchives archives;
    private final Volumes volumes;
    private final Demands demands;
    private final ConfigFiles files;

    /** What pruning does with an archive. */
    public record Mark(String volid, String type, Optional<Long> vmid, long ctime, String mark) implements Reply {}

    /** The attributes of a volume. {@code used} equals {@code size}. */
    public record Attributes(
            String path,
            String format,
            long size,
            long used,
            Optional<String> notes,
            @JsonName("protected") Optional<Boolean> isProtected)
            implements Reply {}

    /** The archives to prune, and the retention. */
    public record Request(
            @Field("storage ID") StorageId storage,

            @Name("prune-backups") @Field("retention, such as keep-last=3,keep-weekly=4 (default: that of the storage)")
            Optional<String> retention,

            @Field(value = "prune only the archives of this type of guest", pattern = "qemu|lxc", rule = "qemu or lxc")
            Optional<String> type,

            @Field("prune only the archives of this guest") Optional<Vmid> vmid) {
        NodeArchives.Selection selection() {
            return new NodeArchives.Selection(type, vmid.map(Vmid::value));
        }

        Optional<Retention> parsed() {
            try {
                return retention.isEmpty() ? Optional.empty() : Optional.of(Retention.parse(retention.get()));
            } catch (FormatException e) {
                throw OperationException.invalid(
                        Retention.KEY, String.valueOf(e.getMessage()).substring(Retention.KEY.length() + 1));
            }
        }
    }

    /** Creates the operations. */
    @Activate
    public ArchiveOperations(
            @Reference NodeArchives archives,
            @Reference Volumes volumes,
            @Reference Demands demands,
            @Reference ClusterTree tree) {
        this.archives = archives;
        this.volumes = volumes;
        this.demands = demands;
        files = new ConfigFiles(tree);
    }

    @Operation("Show which backups of a storage pruning would remove.")
    @Route("GET /nodes/{node}/storage/{storage}/prunebackups")
    @Allowed(Allowed.USERS)
    public List<Mark> preview(Caller caller, Request request) throws StorageException, InterruptedException {
        var storage = request.storage.usableBy(caller, config()).id();
        return archives.preview(storage, request.parsed(), request.selection()).stream()
                .filter(verdict -> VolumeOperations.isVisible(caller, request.storage, verdict.volume()))
                .map(verdict -> new Mark(
                        verdict.volume().id(),
                        verdict.type(),
                        verdict.volume().owner().stream().boxed().findFirst(),
                        verdict.time().getEpochSecond(),
                        verdict.mark()))
                .toList();
    }

    @Operation("Remove the backups that a retention does not keep, and return the UPID of the task.")
    @Route("DELETE /nodes/{node}/storage/{storage}/prunebackups")
    @Allowed(Allowed.USERS)
    public String pruneAsTask(Caller caller, Request request) throws StorageException, IOException {
        VolumeOperations.authorize(caller, request.storage.text(), request.vmid.map(Vmid::value));
        var storage = request.storage.in(config()).id();
        var retention = archives.retention(storage, request.parsed());
        var tasks = demands.find(Tasks.class).orElseThrow(() -> OperationException.unavailable("tasks"));
        var subject = request.vmid.map(vmid -> vmid.value() + "@").orElse("") + storage;
        return tasks.run("prunebackups", subject, caller.getName(), log -> {
            log.accept("pruning storage '" + storage + "' with " + retention);
            archives.prune(storage, Optional.of(retention), request.selection(), log);
        });
    }

    @Operation("Remove the backups that a retention does not keep.\nA guest's last good archive always stays.")
    @Command("volume prune {storage}")
    @Command("pvesm prune-backups {storage}")
    public ProgramResult prune(
            Caller caller,
            Request request,
            @Name("dry-run") @Field("only show what would be removed") boolean dryRun,
            @Keys({
                        "keep-all: keep all backups",
                        "keep-last COUNT: keep the newest backups",
                        "keep-hourly COUNT: keep the last backup of so many hours",
                        "keep-daily COUNT: the same for days",
                        "keep-weekly COUNT: the same for weeks",
                        "keep-monthly COUNT: the same for months",
                        "keep-yearly COUNT: the same for years"
                    })
                    OpenParameters keep)
            throws StorageException, InterruptedException {
        var effective = withOptions(request, keep.values());
        var storage = request.storage.in(config()).id();
        var retention = archives.retention(storage, effective.parsed());
        if (dryRun) {
            return table(preview(caller, effective));
        }
        var lines = new ArrayList<String>();
        try {
            archives.prune(storage, Optional.of(retention), request.selection(), lines::add);
        } catch (StorageException e) {
            throw lines.isEmpty() ? e : new StorageException(String.join("\n", lines), e);
        }
        var output = lines.stream().map(line -> Table.printable(line) + "\n").collect(Collectors.joining());
        return ProgramResult.of(
                ProgramResult.OK, lines.isEmpty() ? "nothing to remove with " + retention + "\n" : output, lines);
    }

    private static Request withOptions(Request request, Map<String, String> options) {
        if (options.isEmpty()) {
            return request;
        }
        if (request.retention.isPresent()) {
            throw OperationException.invalid(Retention.KEY, "excludes the options --keep-*; give only one form");
        }
        var retention = options.entrySet().stream()
                .map(option -> option.getKey() + "=" + option.getValue())
                .collect(Collectors.joining(","));
        return new Request(request.storage, Optional.of(retention), request.type, request.vmid);
    }

    private static ProgramResult table(List<Mark> marks) {
        var table = new Table("Backup", "Time", "Mark");
        for (var mark : marks) {
            var time = Instant.ofEpochSecond(mark.ctime).atZone(ZoneId.systemDefault());
            table.row(Table.printable(mark.volid), TIME.format(time), mark.mark);
        }
        return ProgramResult.of(ProgramResult.OK, table.toString(), marks);
    }

    @Operation("Show the attributes of a volume, with the notes and the protection of a backup.")
    @Route("GET /nodes/{node}/storage/{storage}/content/{volume...}")
    @Allowed(Allowed.USERS)
    public Attributes attributes(
            Caller caller,
            @Field("storage ID") StorageId storage,
            @Field(value = "volume ID, or the name after its colon", longest = MAX_NAME_CHARS) String volume)
            throws StorageException, InterruptedException {
        storage.usableBy(caller, config());
        var id = VolumeOperations.on(storage, volume).toString();
        var found = volumes.find(id)
                .filter(each -> VolumeOperations.isVisible(caller, storage, each))
                .orElseThrow(() -> OperationException.notFound("volume " + id));
        var archive = Optional.of(new ArchiveFile(found.path()))
                .filter(_ -> found.content().equals("backup"));
        return new Attributes(
                found.path().toString(),
                found.format(),
                found.bytes(),
                found.bytes(),
                archive.flatMap(ArchiveFile::notes),
                archive.map(ArchiveFile::isProtected));
    }

    /** The attributes to change. */
    public record Change(
            @Name("protected") @Field("prevent pruning and deletion")
            Optional<Boolean> protect,

            @Field(value = "new notes; an empty text removes them", pattern = "(?s).*", rule = "text", longest = 4096)
            Optional<String> notes) {}

    @Operation("Protect a backup, or change its notes.")
    @Route("PUT /nodes/{node}/storage/{storage}/content/{volume...}")
    @Allowed(Allowed.USERS)
    public void update(
            Caller caller,
            @Field("storage ID") StorageId storage,
            @Field(value = "volume ID, or the name after its colon", longest = MAX_NAME_CHARS) String volume,
            Change change)
            throws StorageException, InterruptedException {
        var id = VolumeOperations.on(storage, volume);
        VolumeOperations.authorize(caller, id);
        storage.in(config());
        apply(caller, id.toString(), change);
    }

    @Operation("Protect a backup, or change its notes.")
    @Command("volume set {volume}")
    public void set(Caller caller, @Field(value = "volume ID", longest = MAX_NAME_CHARS) String volume, Change change)
            throws StorageException, InterruptedException {
        if (change.protect.isEmpty() && change.notes.isEmpty()) {
            throw new OperationException(Kind.INVALID, "no change is given; --help lists the options");
        }
        apply(caller, volume, change);
    }

    private void apply(Caller caller, String volume, Change change) throws StorageException, InterruptedException {
        if (change.protect.isPresent()) {
            archives.protect(caller, volume, change.protect.get());
        }
        if (change.notes.isPresent()) {
            archives.setNotes(volume, change.notes.get());
        }
    }

    private StorageConfig config() {
        return files.view().storages();
    }
}
