package org.quorate.storage.command;

import java.util.Locale;
import java.util.Optional;
import org.apache.felix.service.command.Descriptor;
import org.apache.felix.service.command.annotations.GogoCommand;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.formats.Values;
import org.quorate.pve.formats.VolumeId;
import org.quorate.pve.formats.VolumeSize;
import org.quorate.spi.command.Audited;
import org.quorate.spi.command.CommandFailedException;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.Storages;
import org.quorate.storage.Volumes;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Manages the storage of this node, with the arguments of Proxmox VE's {@code pvesm}. */
@Component(service = StorageCommands.class)
@GogoCommand(
        scope = "pvesm",
        function = {"status", "list", "alloc", "free", "path"})
public final class StorageCommands {
    private static final String STATUS = "[--storage STORAGE] [--content TYPES] [--enabled 0|1]";
    private static final String LIST = "STORAGE [--content TYPES] [--vmid VMID]";
    private static final String ALLOC = "STORAGE VMID NAME SIZE [--format FORMAT]";
    private static final String FREE = "VOLUME [--storage STORAGE]";
    private static final String PATH = "VOLUME";
    private static final int KIB = 1024;

    /** A volume, with the names of the REST API. */
    public record Entry(String volid, String format, String content, long size, Optional<Long> vmid) {}

    @FunctionalInterface
    private interface Call<T> {
        T call() throws StorageException, InterruptedException;
    }

    private final Storages storages;
    private final Volumes volumes;
    private final ClusterTree tree;

    /** Creates the commands. */
    @Activate
    public StorageCommands(@Reference Storages storages, @Reference Volumes volumes, @Reference ClusterTree tree) {
        this.storages = storages;
        this.volumes = volumes;
        this.tree = tree;
    }

    /** Prints sizes in KiB, and on standard error why a storage is inactive. */
    @Descriptor("Shows the state and usage of each storage, and mounts network storage")
    public ProgramResult status(@Descriptor(STATUS) String[] arguments)
            throws CommandFailedException, InterruptedException {
        var line = Arguments.parse("status", STATUS, arguments, 0, "storage", "content", "enabled");
        var id = line.option("storage");
        var content = line.content();
        boolean enabledOnly = Values.bool(line.option("enabled").orElse("0"))
                .orElseThrow(() -> line.invalid("--enabled must be 0 or 1"));
        var config = config();
        if (id.isPresent() && config.find(id.get()).isEmpty()) {
            throw line.invalid("storage '" + id.get() + "' does not exist");
        }
        var selected = config.storages().stream()
                .filter(storage -> id.isEmpty() || storage.id().equals(id.get()))
                .filter(storage -> content.isEmpty() || content.stream().anyMatch(storage.content()::contains))
                .map(StorageDefinition::id)
                .toList();
        var statuses = call(() -> storages.status(selected::contains, true)).stream()
                .filter(storage -> storage.enabled() || !enabledOnly)
                .toList();
        var table = new Table("Name", "Type", "Status", "Total (KiB)", "Used (KiB)", "Available (KiB)", "%");
        var errors = new StringBuilder();
        for (var storage : statuses) {
            var usage = storage.usage().orElse(new StorageUsage(0, 0, 0));
            var state = storage.usage().isPresent() ? "active" : "inactive";
            table.row(
                    Table.printable(storage.id()),
                    Table.printable(storage.type()),
                    storage.enabled() ? state : "disabled",
                    Long.toString(usage.total() / KIB),
                    Long.toString(usage.used() / KIB),
                    Long.toString(usage.available() / KIB),
                    String.format(Locale.ROOT, "%.2f%%", 100.0 * usage.used() / Math.max(1, usage.total())));
            storage.problem()
                    .ifPresent(problem -> errors.append(Table.printable("storage '" + storage.id() + "': " + problem))
                            .append('\n'));
        }
        return new ProgramResult(ProgramResult.OK, table.toString(), errors.toString(), Optional.of(statuses));
    }

    /** Prints sizes in bytes. */
    @Descriptor("Lists the volumes of a storage")
    public ProgramResult list(@Descriptor(LIST) String[] arguments)
            throws CommandFailedException, InterruptedException {
        var line = Arguments.parse("list", LIST, arguments, 1, "content", "vmid");
        var content = line.content();
        var vmid = line.option("vmid");
        Optional<Long> guest = vmid.isPresent() ? Optional.of(line.guest(vmid.get())) : Optional.empty();
        var entries = call(() -> volumes.list(line.operands().getFirst())).stream()
                .map(volume -> new Entry(
                        volume.id(),
                        volume.format(),
                        volume.content(),
                        volume.bytes(),
                        volume.owner().stream().boxed().findFirst()))
                .filter(entry -> content.isEmpty() || content.contains(entry.content()))
                .filter(entry -> guest.isEmpty() || entry.vmid().equals(guest))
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

    /** An empty name selects the guest's first free name. */
    @Descriptor("Creates a volume; SIZE is in KiB, or ends with M, G or T")
    @Audited
    public ProgramResult alloc(@Descriptor(ALLOC) String[] arguments)
            throws CommandFailedException, InterruptedException {
        var line = Arguments.parse("alloc", ALLOC, arguments, 4, "format");
        var operands = line.operands();
        long guest = line.guest(operands.get(1));
        var name = Optional.of(operands.get(2)).filter(text -> !text.isEmpty());
        long bytes = VolumeSize.parse(operands.get(3))
                .orElseThrow(() -> line.invalid("found SIZE '" + operands.get(3) + "', must be " + VolumeSize.RULE));
        var id = call(() -> volumes.allocate(operands.getFirst(), guest, name, line.option("format"), bytes))
                .id();
        return ProgramResult.of(ProgramResult.OK, "successfully created '" + id + "'\n", id);
    }

    /** With {@code --storage}, the volume may be a name without its storage. */
    @Descriptor("Deletes a volume that no guest uses")
    @Audited
    public ProgramResult free(@Descriptor(FREE) String[] arguments)
            throws CommandFailedException, InterruptedException {
        var line = Arguments.parse("free", FREE, arguments, 1, "storage");
        var operand = line.operands().getFirst();
        var storage = line.option("storage");
        var id = storage.isEmpty()
                ? operand
                : VolumeId.on(storage.get(), operand)
                        .orElseThrow(() -> line.invalid(operand + " is not on storage '" + storage.get() + "'"))
                        .toString();
        return call(() -> {
            storages.freeUnused(id);
            return ProgramResult.of(ProgramResult.OK, "Removed volume '" + Table.printable(id) + "'\n", id);
        });
    }

    /** Does not activate the volume. */
    @Descriptor("Prints the path of a volume on this node")
    public ProgramResult path(@Descriptor(PATH) String[] arguments)
            throws CommandFailedException, InterruptedException {
        var id = Arguments.parse("path", PATH, arguments, 1).operands().getFirst();
        var path = call(() -> volumes.find(id))
                .orElseThrow(() -> new CommandFailedException(
                        "volume " + Table.printable(id) + " does not exist; check pvesm list"))
                .path()
                .toString();
        return ProgramResult.of(ProgramResult.OK, Table.printable(path) + "\n", path);
    }

    private StorageConfig config() throws CommandFailedException {
        try {
            return StorageConfig.parse(tree.has(StorageConfig.FILE) ? tree.content(StorageConfig.FILE) : new byte[0]);
        } catch (TreeException e) {
            throw new CommandFailedException("cannot read " + StorageConfig.FILE + ": " + e.getMessage());
        }
    }

    private static <T> T call(Call<T> call) throws CommandFailedException, InterruptedException {
        try {
            return call.call();
        } catch (StorageException e) {
            throw new CommandFailedException(Table.printable(String.valueOf(e.getMessage())));
        }
    }
}
