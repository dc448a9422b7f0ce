package org.quorate.storage.operations;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.node.demand.Demands;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.VolumeId;
import org.quorate.pve.formats.VolumeSize;
import org.quorate.pve.view.GuestIndex;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Default;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationException.Kind;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.ReadOnly;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Unsupported;
import org.quorate.spi.operation.Vmid;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.storage.ListedVolume;
import org.quorate.storage.StorageException;
import org.quorate.storage.Storages;
import org.quorate.storage.Volume;
import org.quorate.storage.Volumes;
import org.quorate.storage.driver.ArchiveFile;
import org.quorate.tasks.Tasks;
import org.quorate.tree.ClusterTree;

/** Lists, creates and deletes volumes. */
@Component
public final class VolumeOperations implements OperationProvider {
    private static final int MAX_NAME_CHARS = 1024;

    private final Storages storages;
    private final Volumes volumes;
    private final Demands demands;
    private final ConfigFiles files;

    /** A disk image, ISO image, template, backup or snippet. */
    public record Content(
            String volid,
            String content,
            String format,
            long size,
            long ctime,
            Optional<Long> vmid,
            Optional<String> notes,
            @JsonName("protected") Optional<Boolean> isProtected)
            implements Reply {}

    /** A volume in the JSON of {@code pvesm list}. */
    public record Entry(String volid, String format, String content, long size, Optional<Long> vmid) {}

    /** Selects the volumes to list. */
    public record Filter(
            @Field("list only these content types, such as images or iso") @Default("")
            ContentTypes content,

            @Field("list only the volumes of this guest") Optional<Vmid> vmid) {
        boolean accepts(String type, Optional<Long> owner) {
            return content.acceptsAny(List.of(type)) && (vmid.isEmpty() || owner.equals(vmid.map(Vmid::value)));
        }
    }

    /** The place, owner and size of a new volume. */
    public record NewVolume(
            @Field("storage ID") StorageId storage,
            @Field("guest that owns the volume") Vmid vmid,

            @Field(
                    value = "size in KiB, or with the suffix M, G or T",
                    pattern = VolumeSize.PATTERN,
                    rule = VolumeSize.RULE)
            String size) {}

    /** Creates the operations. */
    @Activate
    public VolumeOperations(
            @Reference Storages storages,
            @Reference Volumes volumes,
            @Reference Demands demands,
            @Reference ClusterTree tree) {
        this.storages = storages;
        this.volumes = volumes;
        this.demands = demands;
        files = new ConfigFiles(tree);
    }

    @Operation("List the volumes of a storage, or report why the storage is not active.")
    @Route("GET /nodes/{node}/storage/{storage}/content")
    @Command("volume list {storage}")
    @Allowed(Allowed.USERS)
    public List<Content> content(Caller caller, @Field("storage ID") StorageId storage, Filter filter)
            throws StorageException, InterruptedException {
        storage.usableBy(caller, config());
        var guests = files.view().guests();
        return storages.content(storage.text()).stream()
                .filter(listed -> isVisible(caller, storage, listed.volume()))
                .map(listed -> describe(listed, guests))
                .filter(volume -> filter.accepts(volume.content, volume.vmid))
                .toList();
    }

    /** A disk or backup needs a privilege on its guest, or on all guests if its name shows none. */
    static boolean isVisible(Caller caller, StorageId storage, Volume volume) {
        var guest = owner(volume).map(vmid -> "/vms/" + vmid).orElse("/vms");
        return !volume.content().matches("images|rootdir|backup")
                || caller.isRoot()
                || caller.may("Datastore.Allocate", "/storage/" + storage.text())
                || caller.may("VM.Audit", guest)
                || caller.may(volume.content().equals("backup") ? "VM.Backup" : "VM.Config.Disk", guest);
    }

    /** The disk of a container has the content type {@code rootdir}. */
    private Content describe(ListedVolume listed, GuestIndex guests) {
        var volume = listed.volume();
        var owner = owner(volume);
        boolean rootdir = volume.content().equals("images")
                && owner.flatMap(guests::find)
                        .filter(guest -> guest.type() == GuestType.LXC)
                        .isPresent();
        var archive = Optional.of(new ArchiveFile(volume.path()))
                .filter(_ -> volume.content().equals("backup"));
        return new Content(
                volume.id(),
                rootdir ? "rootdir" : volume.content(),
                volume.format(),
                volume.bytes(),
                listed.time().getEpochSecond(),
                owner,
                archive.flatMap(ArchiveFile::notes),
                archive.map(ArchiveFile::isProtected));
    }

    private static Optional<Long> owner(Volume volume) {
        return volume.owner().stream().boxed().findFirst();
    }

    @Operation("List the volumes of a storage, with sizes in bytes.")
    @Command("pvesm list {storage}")
    @ReadOnly
    public ProgramResult list(@Field("storage ID") StorageId storage, Filter filter)
            throws StorageException, InterruptedException {
        var entries = volumes.list(storage.text()).stream()
                .map(volume -> new Entry(volume.id(), volume.format(), volume.content(), volume.bytes(), owner(volume)))
                .filter(entry -> filter.accepts(entry.content, entry.vmid))
                .toList();
        var table = new Table("Volid", "Format", "Type", "Size", "VMID");
        for (var entry : entries) {
            table.row(
                    Table.printable(entry.volid()),
                    Table.printable(entry.format()),
                    Table.printable(entry.content()),
                    Long.toString(entry.size()),
                    entry.vmid().map(String::valueOf).orElse(""));
        }
        return ProgramResult.of(ProgramResult.OK, table.toString(), entries);
    }

    @Operation("Allocate a volume that reads as zeros.")
    @Route("POST /nodes/{node}/storage/{storage}/content")
    @Command("volume add {storage} {vmid} {size}")
    @Allowed(value = "Datastore.AllocateSpace", path = "/storage/{storage}")
    public String allocate(
            NewVolume volume,
            @Field("name of the volume; by default the guest's first free name") @Default("") String filename,
            @Field(value = "image format", pattern = "raw|qcow2|vmdk|subvol", rule = "raw, qcow2, vmdk or subvol")
                    Optional<String> format)
            throws StorageException, InterruptedException {
        var name = Optional.of(filename).filter(text -> !text.isEmpty());
        long bytes = VolumeSize.parse(volume.size).orElseThrow();
        return volumes.allocate(volume.storage.in(config()).id(), volume.vmid.value(), name, format, bytes)
                .id();
    }

    @Operation("Allocate a volume for a guest.")
    @Command("pvesm alloc {storage} {vmid} {name} {size}")
    public ProgramResult alloc(
            NewVolume volume,
            @Field("name of the volume; an empty one selects the guest's first free name") String name,
            @Field("format, such as raw or qcow2") Optional<String> format)
            throws StorageException, InterruptedException {
        var id = allocate(volume, name, format);
        return ProgramResult.of(ProgramResult.OK, "successfully created '" + id + "'\n", id);
    }

    @Operation("Delete a volume that no guest uses.")
    @Command("volume remove {volume}")
    @Command("pvesm free {volume}")
    public ProgramResult free(
            @Field(value = "volume ID", longest = MAX_NAME_CHARS) String volume,
            @Field("the storage, if VOLUME is only a name") Optional<StorageId> storage)
            throws StorageException, InterruptedException {
        var id = storage.map(given -> on(given, volume).toString()).orElse(volume);
        storages.freeUnused(id);
        return ProgramResult.of(ProgramResult.OK, "Removed volume '" + Table.printable(id) + "'\n", id);
    }

    @Operation("Delete a volume that no guest uses, and return the UPID of the task.")
    @Route("DELETE /nodes/{node}/storage/{storage}/content/{volume...}")
    @Allowed(Allowed.USERS)
    @Unsupported("delay")
    public String freeAsTask(
            Caller caller,
            @Field("storage ID") StorageId storage,
            @Field(value = "volume ID, or the name after its colon", longest = MAX_NAME_CHARS) String volume)
            throws StorageException, IOException, InterruptedException {
        var id = on(storage, volume);
        authorize(caller, id);
        storage.in(config());
        storages.requireUnused(id.toString());
        var tasks = demands.find(Tasks.class).orElseThrow(() -> OperationException.unavailable("tasks"));
        return tasks.run(
                "imgdel",
                id.owner().map(String::valueOf).orElse(""),
                caller.getName(),
                log -> log.accept(free(id.toString(), Optional.empty()).output().strip()));
    }

    @Operation("Print the path of a volume on this node, without activating it.")
    @Command("volume|pvesm path {volume}")
    @ReadOnly
    public ProgramResult path(@Field(value = "volume ID", longest = MAX_NAME_CHARS) String volume)
            throws StorageException, InterruptedException {
        var path = volumes.find(volume)
                .orElseThrow(() ->
                        new OperationException(Kind.MISSING, "volume " + volume + " does not exist; check pvesm list"))
                .path()
                .toString();
        return ProgramResult.of(ProgramResult.OK, Table.printable(path) + "\n", path);
    }

    static VolumeId on(StorageId storage, String name) {
        return VolumeId.on(storage.text(), name)
                .orElseThrow(() -> OperationException.invalid("volume", "is not on storage '" + storage.text() + "'"));
    }

    /** A backup can also be deleted by a caller who may create it. */
    static void authorize(Caller caller, VolumeId volume) {
        authorize(
                caller,
                volume.storage(),
                volume.owner().filter(_ -> volume.name().startsWith("backup/")));
    }

    static void authorize(Caller caller, String storage, Optional<Long> backupsOf) {
        var path = "/storage/" + storage;
        boolean ownBackup = caller.may("Datastore.AllocateSpace", path)
                && backupsOf
                        .filter(guest -> caller.may("VM.Backup", "/vms/" + guest))
                        .isPresent();
        if (!caller.isRoot() && !caller.may("Datastore.Allocate", path) && !ownBackup) {
            throw OperationException.forbidden("Datastore.Allocate on " + path);
        }
    }

    private StorageConfig config() {
        return files.view().storages();
    }
}
