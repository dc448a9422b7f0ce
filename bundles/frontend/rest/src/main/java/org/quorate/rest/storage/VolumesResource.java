package org.quorate.rest.storage;

import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.Subsystem;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.VolumeId;
import org.quorate.pve.formats.VolumeSize;
import org.quorate.rest.edit.ConfigFiles;
import org.quorate.rest.response.ApiException;
import org.quorate.rest.response.FeatureServices;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.storage.StorageException;
import org.quorate.storage.Storages;
import org.quorate.storage.Volumes;
import org.quorate.tasks.Tasks;
import org.quorate.tree.ClusterTree;

/** {@code /nodes/NODE/storage/ID/content}: creates and deletes volumes. */
@Component(service = VolumesResource.class)
@JakartarsResource
@Path("nodes/{node}") // as in NodeStorageResource, which serves GET of the same path
public final class VolumesResource {
    private final Supplier<Volumes> volumes;
    private final Supplier<Storages> storages;
    private final Tasks tasks;
    private final ConfigFiles files;

    /** Creates the resource. */
    @Activate
    public VolumesResource(@Reference Demands demands, @Reference Tasks tasks, @Reference ClusterTree tree) {
        this.volumes = FeatureServices.of(demands, Volumes.class, Subsystem.STORAGE);
        this.storages = FeatureServices.of(demands, Storages.class, Subsystem.STORAGE);
        this.tasks = tasks;
        this.files = new ConfigFiles(tree);
    }

    /** Creates a disk that reads as zeros, and returns its volume ID. */
    @POST
    @Path("storage/{storage}/content")
    @Allowed(value = "Datastore.AllocateSpace", path = "/storage/{storage}")
    public String allocate(
            @PathParam("node") @Field("node name") String node,
            @PathParam("storage") @Field("storage ID") String id,
            @FormParam("vmid") @Field(value = "guest that owns the volume", least = 100, most = 999_999_999) Long vmid,
            @FormParam("filename")
                    @Field(value = "name of the volume; by default the guest's first free name", optional = true)
                    @Nullable
                    String name,
            @FormParam("size") @Field(value = "size", pattern = VolumeSize.PATTERN, rule = VolumeSize.RULE) String size,
            @FormParam("format")
                    @Field(
                            value = "image format",
                            pattern = "raw|qcow2|vmdk|subvol",
                            rule = "raw, qcow2, vmdk or subvol",
                            optional = true)
                    @Nullable
                    String format)
            throws InterruptedException {
        requireStorage(id);
        long bytes =
                VolumeSize.parse(size).orElseThrow(() -> ApiException.invalid("size", "must be " + VolumeSize.RULE));
        try {
            return volumes.get()
                    .allocate(
                            id,
                            vmid,
                            Optional.ofNullable(name).filter(text -> !text.isEmpty()),
                            Optional.ofNullable(format),
                            bytes)
                    .id();
        } catch (StorageException e) {
            throw ApiException.conflict(e.getMessage());
        }
    }

    /** Deletes a volume that no guest uses, and returns the UPID of the task. */
    @DELETE
    @Path("storage/{storage}/content/{volume:.+}")
    @Allowed(Allowed.USERS)
    public String delete(
            @PathParam("node") @Field("node name") String node,
            @PathParam("storage") @Field("storage ID") String id,
            @PathParam("volume") @Field(value = "volume ID, or the name after its colon", longest = 1024) String name,
            @Context SecurityContext security)
            throws IOException, InterruptedException {
        var caller = (Caller) security.getUserPrincipal();
        var volume = VolumeId.on(id, name)
                .orElseThrow(() -> ApiException.invalid("volume", "is not on storage '" + id + "'"));
        authorize(caller, volume);
        requireStorage(id);
        try {
            storages.get().requireUnused(volume.toString());
        } catch (StorageException e) {
            throw ApiException.conflict(e.getMessage());
        }
        return tasks.run("imgdel", volume.owner().map(String::valueOf).orElse(""), caller.getName(), log -> {
            storages.get().freeUnused(volume.toString());
            log.accept("Removed volume '" + volume + "'");
        });
    }

    /** A backup can also be deleted by a caller who may create it. */
    private static void authorize(Caller caller, VolumeId volume) {
        var path = "/storage/" + volume.storage();
        boolean ownBackup = volume.name().startsWith("backup/")
                && caller.may("Datastore.AllocateSpace", path)
                && volume.owner()
                        .filter(guest -> caller.may("VM.Backup", "/vms/" + guest))
                        .isPresent();
        if (!caller.isRoot() && !caller.may("Datastore.Allocate", path) && !ownBackup) {
            throw ApiException.forbidden("Datastore.Allocate on " + path);
        }
    }

    private void requireStorage(String id) {
        StorageResource.require(StorageConfig.parse(files.read(StorageConfig.FILE)), id);
    }
}
