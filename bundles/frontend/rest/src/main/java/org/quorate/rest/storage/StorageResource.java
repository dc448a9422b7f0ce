package org.quorate.rest.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.FormParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.SecurityContext;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.jakartars.whiteboard.propertytypes.JakartarsResource;
import org.quorate.access.Caller;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.formats.StorageType;
import org.quorate.pve.formats.ValueType;
import org.quorate.rest.edit.ConfigFiles;
import org.quorate.rest.edit.DigestParameter;
import org.quorate.rest.edit.SchemaParameters;
import org.quorate.rest.edit.UpdateParameters;
import org.quorate.rest.request.OpenParameters;
import org.quorate.rest.response.ApiException;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** {@code /storage}: the definitions in {@code storage.cfg}. A change neither creates, mounts nor erases anything on a node. */
@Component(service = StorageResource.class)
@JakartarsResource
@Path("storage")
public final class StorageResource {
    private static final String ALLOCATE = "Datastore.Allocate";
    private static final String PASSWORD = "password";
    private static final Set<String> WITH_PASSWORD = Set.of("cifs", "pbs", "esxi");

    /** Proxmox VE stores these parameters below {@code priv}, and only a marker in {@code storage.cfg}. */
    private static final List<String> KEY_MATERIAL = List.of("encryption-key", "master-pubkey", "keyring");

    private final ClusterTree tree;
    private final ConfigFiles files;

    /** A storage with the keys of its section. */
    public record Definition(
            String storage,
            String type,
            String digest,

            @Inline({"content", "nodes", "path", "shared", "disable"})
            Map<String, Object> keys)
            implements Reply {}

    /** The storage that was created or changed. */
    public record Changed(String storage, String type) implements Reply {}

    /** Creates the resource. */
    @Activate
    public StorageResource(@Reference ClusterTree tree) {
        this.tree = tree;
        files = new ConfigFiles(tree);
    }

    static boolean isUsable(Caller caller, String id) {
        var path = "/storage/" + id;
        return caller.isRoot() || caller.may("Datastore.Audit", path) || caller.may("Datastore.AllocateSpace", path);
    }

    static StorageDefinition require(StorageConfig config, String id) {
        return config.find(id).orElseThrow(() -> ApiException.notFound("storage '" + id + "'"));
    }

    private StorageConfig config() {
        return StorageConfig.parse(files.read(StorageConfig.FILE));
    }

    private static Definition definition(StorageConfig config, StorageDefinition storage) {
        return new Definition(storage.id(), storage.type(), config.digest(), storage.values());
    }

    /** Lists the storages that the caller may use. */
    @GET
    @Allowed(Allowed.USERS)
    public List<Definition> list(
            @QueryParam("type") @Field(value = "storage type to list", optional = true) @Nullable String type,
            @Context SecurityContext security) {
        var config = config();
        return config.storages().stream()
                .filter(storage -> type == null || storage.type().equals(type))
                .filter(storage -> isUsable((Caller) security.getUserPrincipal(), storage.id()))
                .map(storage -> definition(config, storage))
                .toList();
    }

    /** Returns one storage. */
    @GET
    @Path("{storage}")
    @Allowed(value = ALLOCATE, path = "/storage/{storage}")
    public Definition read(@PathParam("storage") @Field("storage ID") String id) {
        var config = config();
        return definition(config, require(config, id));
    }

    /** Defines a storage. The other parameters are the keys of its type. */
    @POST
    @Allowed(value = ALLOCATE, path = "/storage")
    public Changed create(
            @FormParam("storage") @Field(value = "storage ID", pattern = StorageConfig.ID, rule = StorageConfig.ID_RULE)
                    String id,
            @FormParam("type") @Field("storage type, such as dir or nfs") String type,
            @BeanParam OpenParameters parameters)
            throws InterruptedException {
        var keys = StorageType.SCHEMA
                .keys(type)
                .orElseThrow(() -> ApiException.invalid(
                        "type",
                        "must be one of "
                                + String.join(
                                        ", ",
                                        new TreeSet<>(StorageType.SCHEMA.types().keySet()))));
        var values = SchemaParameters.forCreate(keys, withoutSecrets(type, parameters));
        files.updateSections(StorageConfig.FILE, SectionSyntax.STANDARD, new DigestParameter(), file -> {
            if (new StorageConfig(file).find(id).isPresent()) {
                throw ApiException.invalid("storage", "storage '" + id + "' already exists");
            }
            return file.with(type + ":" + id, values);
        });
        storePassword(id, type, parameters.values().get(PASSWORD));
        return new Changed(id, type);
    }

    /** Changes keys of a storage. Its required keys are fixed. */
    @PUT
    @Path("{storage}")
    @Allowed(value = ALLOCATE, path = "/storage")
    public Changed update(
            @PathParam("storage") @Field("storage ID") String id,
            @BeanParam UpdateParameters update,
            @BeanParam OpenParameters parameters)
            throws InterruptedException {
        if (update.deleted().contains(PASSWORD)
                && !parameters.values().getOrDefault(PASSWORD, "").isEmpty()) {
            throw ApiException.invalid("delete", "cannot set and delete 'password' in one request");
        }
        var type = new AtomicReference<>("");
        files.updateSections(StorageConfig.FILE, SectionSyntax.STANDARD, update.digest(), file -> {
            var config = new StorageConfig(file);
            var storage = require(config, id);
            type.set(storage.type());
            var keys = StorageType.of(storage.type()).keys();
            for (var key : storage.section().properties().keySet()) {
                keys = keys.type(key).isPresent() ? keys : keys.optional(ValueType.STRING, key);
            }
            keys = WITH_PASSWORD.contains(storage.type()) ? keys.optional(ValueType.STRING, PASSWORD) : keys;
            return config.with(
                    storage,
                    SchemaParameters.forUpdate(
                            keys, storage.section(), withoutSecrets(storage.type(), parameters), update));
        });
        var changed = new Changed(id, String.valueOf(type.get()));
        storePassword(
                id,
                changed.type(),
                parameters.values().getOrDefault(PASSWORD, update.deleted().contains(PASSWORD) ? "" : null));
        return changed;
    }

    /** Removes a definition and its password. The data remains. */
    @DELETE
    @Path("{storage}")
    @Allowed(value = ALLOCATE, path = "/storage")
    public void delete(@PathParam("storage") @Field("storage ID") String id, @BeanParam DigestParameter digest)
            throws InterruptedException {
        var type = new AtomicReference<>("");
        files.updateSections(StorageConfig.FILE, SectionSyntax.STANDARD, digest, file -> {
            var storage = require(new StorageConfig(file), id);
            if (id.equals(StorageConfig.LOCAL)) {
                throw ApiException.invalid("storage", "storage 'local' always exists; set disable=1 instead");
            }
            type.set(storage.type());
            return file.without(storage.section().id());
        });
        storePassword(id, String.valueOf(type.get()), "");
    }

    /** Returns the parameters that belong into {@code storage.cfg}, which every user of a node can read. */
    private static Map<String, String> withoutSecrets(String type, OpenParameters parameters) {
        var values = new TreeMap<>(parameters.values());
        for (var key : KEY_MATERIAL) {
            if (values.containsKey(key)) {
                throw ApiException.invalid(key, "is not supported; store the key below priv and edit storage.cfg");
            }
        }
        var password = values.remove(PASSWORD);
        if (password != null && !WITH_PASSWORD.contains(type)) {
            throw ApiException.invalid(PASSWORD, "is not supported for storage type " + type);
        }
        if (password != null && (password.contains("\n") || password.contains("\r"))) {
            throw ApiException.invalid(PASSWORD, "must be one line");
        }
        return values;
    }

    /** Keeps the password if it is null, and removes it if it is empty. */
    private void storePassword(String id, String type, @Nullable String password) throws InterruptedException {
        var path = "priv/storage/" + id + ".pw";
        if (password == null || !WITH_PASSWORD.contains(type)) {
            return;
        }
        try {
            if (!password.isEmpty()) {
                var line = (type.equals("cifs") ? "password=" : "") + password + "\n"; // mount.cifs reads the file
                tree.update(path, _ -> line.getBytes(UTF_8));
            } else if (tree.has(path)) {
                ClusterTree.await(tree.delete(path));
            }
        } catch (TreeException e) {
            throw ApiException.conflict("storage.cfg was changed, but " + path + " was not: " + e.getMessage()
                    + "; set or remove the password again");
        }
    }
}
