package org.quorate.rest.storage;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.inventory.Inventory;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.Subsystem;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.rest.edit.ConfigFiles;
import org.quorate.rest.guest.GuestReplies;
import org.quorate.rest.response.ApiException;
import org.quorate.rest.response.FeatureServices;
import org.quorate.spi.operation.JsonName;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.storage.ListedVolume;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.Storages;
import org.quorate.tree.ClusterTree;

/** {@code /nodes/NODE/storage}: the usage and content of storage, as one node sees it. */
@Component(service = NodeStorageResource.class)
@JakartarsResource
@Path("nodes/{node}") // a longer path would hide rrddata, which another resource serves
public final class NodeStorageResource {
    private static final StorageUsage INACTIVE = new StorageUsage(0, 0, 0);

    private final String self;
    private final Inventory inventory;
    private final ClusterTree tree;
    private final Supplier<Storages> storages;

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

    /** A disk image, ISO image, template, backup or snippet. */
    public record Volume(String volid, String content, String format, long size, long ctime, Optional<Long> vmid)
            implements Reply {}

    /** Creates the resource. */
    @Activate
    public NodeStorageResource(
            @Reference NodeIdentity self,
            @Reference Inventory inventory,
            @Reference ClusterTree tree,
            @Reference Demands demands) {
        this.self = self.name();
        this.inventory = inventory;
        this.tree = tree;
        this.storages = FeatureServices.of(demands, Storages.class, Subsystem.STORAGE);
    }

    /** Lists the storages that the caller may use. One that does not respond within 3 s is inactive. */
    @GET
    @Path("storage")
    @Allowed(Allowed.USERS)
    public List<Status> list(
            @PathParam("node") @Field("node name") String node,
            @BeanParam StorageFilter filter,
            @Context SecurityContext security)
            throws InterruptedException {
        return statuses(config().storages().stream()
                .filter(storage -> StorageResource.isUsable((Caller) security.getUserPrincipal(), storage.id()))
                .filter(storage -> filter.accepts(storage, self))
                .toList());
    }

    /** Lists the paths below a storage. */
    @GET
    @Path("storage/{storage}")
    @Allowed(Allowed.USERS)
    public List<GuestReplies.Subdirectory> index(
            @PathParam("node") @Field("node name") String node,
            @PathParam("storage") @Field("storage ID") String id,
            @Context SecurityContext security) {
        usable(id, security);
        return GuestReplies.Subdirectory.of("content", "rrddata", "status");
    }

    /** Returns the status of one storage. */
    @GET
    @Path("storage/{storage}/status")
    @Allowed(Allowed.USERS)
    public Status status(
            @PathParam("node") @Field("node name") String node,
            @PathParam("storage") @Field("storage ID") String id,
            @Context SecurityContext security)
            throws InterruptedException {
        return statuses(List.of(usable(id, security))).getFirst();
    }

    /** Lists the volumes of a storage. Fails with status 409 and the reason if the storage is not active. */
    @GET
    @Path("storage/{storage}/content")
    @Allowed(Allowed.USERS)
    public List<Volume> content(
            @PathParam("node") @Field("node name") String node,
            @PathParam("storage") @Field("storage ID") String id,
            @QueryParam("content")
                    @Field(
                            value = "content type to list",
                            pattern = StorageFilter.CONTENT,
                            rule = StorageFilter.CONTENT_RULE,
                            optional = true)
                    @Nullable
                    String content,
            @QueryParam("vmid")
                    @Field(value = "guest whose volumes to list", least = 100, most = 999_999_999, optional = true)
                    @Nullable
                    Long vmid,
            @Context SecurityContext security)
            throws InterruptedException {
        usable(id, security);
        try {
            var containers = new HashMap<Long, Boolean>();
            return storages.get().content(id).stream()
                    .map(listed -> volume(listed, containers))
                    .filter(volume -> content == null || volume.content().equals(content))
                    .filter(volume -> vmid == null || volume.vmid().equals(Optional.of(vmid)))
                    .toList();
        } catch (StorageException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    /** The disk of a container has the content type {@code rootdir}. */
    private Volume volume(ListedVolume listed, Map<Long, Boolean> containers) {
        var volume = listed.volume();
        var owner = volume.owner().stream().boxed().findFirst();
        boolean rootdir = volume.content().equals("images")
                && owner.isPresent()
                && containers.computeIfAbsent(owner.get(), this::isContainer);
        return new Volume(
                volume.id(),
                rootdir ? "rootdir" : volume.content(),
                volume.format(),
                volume.bytes(),
                listed.time().getEpochSecond(),
                owner);
    }

    private boolean isContainer(long vmid) {
        return inventory
                .guest(vmid)
                .filter(guest -> guest.type().equals(GuestType.LXC.id()))
                .isPresent();
    }

    private StorageConfig config() {
        return StorageConfig.parse(new ConfigFiles(tree).read(StorageConfig.FILE));
    }

    private StorageDefinition usable(String id, SecurityContext security) {
        if (!StorageResource.isUsable((Caller) security.getUserPrincipal(), id)) {
            throw ApiException.forbidden("Datastore.Audit or Datastore.AllocateSpace on /storage/" + id);
        }
        return StorageResource.require(config(), id);
    }

    /** The content route reports why a storage is inactive. */
    private List<Status> statuses(List<StorageDefinition> selected) throws InterruptedException {
        var ids = selected.stream().map(StorageDefinition::id).toList();
        var usages = new HashMap<String, StorageUsage>();
        try {
            storages.get()
                    .status(ids::contains, false)
                    .forEach(status -> status.usage().ifPresent(usage -> usages.put(status.id(), usage)));
        } catch (StorageException e) {
            throw ApiException.conflict(e.getMessage());
        }
        return selected.stream()
                .map(storage -> statusOf(storage, usages.getOrDefault(storage.id(), INACTIVE)))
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
}
