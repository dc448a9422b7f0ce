package org.quorate.storage.operations;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.node.NodeIdentity;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Subpaths;
import org.quorate.spi.operation.Unsupported;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageStatus;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.Storages;
import org.quorate.tree.ClusterTree;

/** Shows the state and usage of storage, as this node sees it. */
@Component
public final class UsageOperations implements OperationProvider {
    private static final StorageUsage INACTIVE = new StorageUsage(0, 0, 0);
    private static final int KIB = 1024;

    private final String self;
    private final Storages storages;
    private final ConfigFiles files;

    /** A storage on this node. The sizes are 0 unless it is active. */
    public record Status(
            String storage,
            String type,
            String content,
            boolean active,
            boolean enabled,
            boolean shared,
            long total,
            long used,
            long avail,
            @JsonName("used_fraction") Optional<Double> usedFraction)
            implements Reply {}

    /** Creates the operations. */
    @Activate
    public UsageOperations(@Reference NodeIdentity self, @Reference Storages storages, @Reference ClusterTree tree) {
        this.self = self.name();
        this.storages = storages;
        files = new ConfigFiles(tree);
    }

    @Operation(
            "Show the state and usage of each storage.\nThe command also mounts network storage, and reports why a storage is inactive.")
    @Route(value = "GET /nodes/{node}/storage", view = "replies")
    @Command(value = "storage|pvesm status", view = "table")
    @Allowed(Allowed.USERS)
    @Unsupported("format=0")
    public List<StorageStatus> list(OperationContext context, StorageFilter filter)
            throws StorageException, InterruptedException {
        var config = config();
        if (context.isCommand()) {
            filter.id().ifPresent(id -> id.in(config));
        }
        var selected = config.storages().stream()
                .filter(storage -> StorageId.isUsable(context.caller(), storage.id()) && filter.accepts(storage, self))
                .map(StorageDefinition::id)
                .toList();
        return storages.status(selected::contains, context.isCommand());
    }

    @Operation("List the paths below a storage.")
    @Route("GET /nodes/{node}/storage/{storage}")
    @Allowed(Allowed.USERS)
    public List<Subpaths.Subdirectory> index(
            Caller caller, @Name("storage") @Field("storage ID") StorageId id, Subpaths paths) {
        id.usableBy(caller, config());
        return paths.subdirectories();
    }

    @Operation("Show the state and usage of one storage, without mounting it.")
    @Route("GET /nodes/{node}/storage/{storage}/status")
    @Command("storage usage {storage}")
    @Allowed(Allowed.USERS)
    public Status status(Caller caller, @Name("storage") @Field("storage ID") StorageId id)
            throws StorageException, InterruptedException {
        var storage = id.usableBy(caller, config());
        var usage =
                storages.status(id.text()::equals, false).stream().findFirst().flatMap(StorageStatus::usage);
        return statusOf(storage, usage.orElse(INACTIVE));
    }

    private StorageConfig config() {
        return files.view().storages();
    }

    List<Status> replies(List<StorageStatus> result) {
        var config = config();
        return result.stream()
                .flatMap(status -> config.find(status.id()).stream()
                        .map(storage -> statusOf(storage, status.usage().orElse(INACTIVE))))
                .toList();
    }

    private Status statusOf(StorageDefinition storage, StorageUsage usage) {
        boolean active = usage.total() > 0;
        return new Status(
                storage.id(),
                storage.type(),
                String.join(",", storage.content()),
                active,
                storage.isOn(self),
                storage.isShared(),
                usage.total(),
                usage.used(),
                usage.available(),
                active ? Optional.of((double) usage.used() / usage.total()) : Optional.empty());
    }

    static ProgramResult table(List<StorageStatus> result) {
        var table = new Table("Name", "Type", "Status", "Total (KiB)", "Used (KiB)", "Available (KiB)", "%");
        var errors = new StringBuilder();
        for (var storage : result) {
            var usage = storage.usage().orElse(INACTIVE);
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
        return new ProgramResult(ProgramResult.OK, table.toString(), errors.toString(), Optional.of(result));
    }
}
