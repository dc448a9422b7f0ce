package org.quorate.storage.operations;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.access.Caller;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.SchemaParameters;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.formats.StorageType;
import org.quorate.pve.formats.ValueType;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.operation.Command;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.Keys;
import org.quorate.spi.operation.Name;
import org.quorate.spi.operation.OpenParameters;
import org.quorate.spi.operation.Operation;
import org.quorate.spi.operation.OperationContext;
import org.quorate.spi.operation.OperationException;
import org.quorate.spi.operation.OperationException.Kind;
import org.quorate.spi.operation.OperationProvider;
import org.quorate.spi.operation.Reply;
import org.quorate.spi.operation.Route;
import org.quorate.spi.operation.Secret;
import org.quorate.spi.rest.Allowed;
import org.quorate.spi.rest.Field;
import org.quorate.tree.ClusterTree;

/** Reads and changes the definitions in {@code storage.cfg}. A change neither creates, mounts nor erases anything on a node. */
@Component
public final class DefinitionOperations implements OperationProvider {
    private static final String ALLOCATE = "Datastore.Allocate";
    private static final String PASSWORD = "password";
    private static final Set<String> WITH_PASSWORD = Set.of("cifs", "pbs", "esxi");

    /** Proxmox VE stores these parameters below {@code priv}, and only a marker in {@code storage.cfg}. */
    private static final List<String> KEY_MATERIAL = List.of("encryption-key", "master-pubkey", "keyring");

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

    /** The keys of a storage that a caller sets. */
    public record StorageKeys(
            @Secret
            @Field(
                    value = "password (cifs, pbs, esxi), which is stored below priv",
                    pattern = "[^\\r\\n]*",
                    longest = OpenParameters.MAX_VALUE_CHARS)
            Optional<String> password,

            @Keys({
                "content TYPES: content types, such as images,iso",
                "nodes NODES: the nodes that have the storage (default: all)",
                "shared: all nodes see the same content",
                "disable: do not use the storage",
                "path DIRECTORY: directory or mount point",
                "server HOST: server (nfs, cifs)",
                "export PATH: exported directory (nfs)",
                "share NAME: share (cifs)",
                "username NAME: user (cifs)",
                "vgname NAME: volume group (lvm, lvmthin)",
                "thinpool NAME: thin pool (lvmthin)"
            })
            OpenParameters given) {

        /** Returns the keys for {@code storage.cfg}, which every user of a node can read. */
        Map<String, String> withoutSecrets(String type) {
            for (var key : KEY_MATERIAL) {
                if (given.values().containsKey(key)) {
                    throw OperationException.invalid(
                            key, "is not supported; store the key below priv and edit storage.cfg");
                }
            }
            if (password.isPresent() && !WITH_PASSWORD.contains(type)) {
                throw OperationException.invalid(PASSWORD, "is not supported for storage type " + type);
            }
            return given.values();
        }
    }

    /** Creates the operations. */
    @Activate
    public DefinitionOperations(@Reference ClusterTree tree) {
        files = new ConfigFiles(tree);
    }

    private StorageConfig config() {
        return StorageConfig.parse(files.read(StorageConfig.FILE));
    }

    private static Definition definition(StorageConfig config, StorageDefinition storage) {
        return new Definition(storage.id(), storage.type(), config.digest(), storage.values());
    }

    @Operation("List the storage definitions.")
    @Route("GET /storage")
    @Command("storage list")
    @Allowed(Allowed.USERS)
    public List<Definition> list(Caller caller, @Field("list only this storage type") Optional<String> type) {
        var config = config();
        return config.storages().stream()
                .filter(storage -> type.isEmpty() || storage.type().equals(type.get()))
                .filter(storage -> StorageId.isUsable(caller, storage.id()))
                .map(storage -> definition(config, storage))
                .toList();
    }

    @Operation("Show the definition of a storage.")
    @Route("GET /storage/{storage}")
    @Command("storage show {storage}")
    @Allowed(value = ALLOCATE, path = "/storage/{storage}")
    public Definition read(@Name("storage") @Field("storage ID") StorageId id) {
        var config = config();
        return definition(config, id.in(config));
    }

    @Operation("Define a storage.\nEvery key of its type in storage.cfg is an option.")
    @Route("POST /storage")
    @Command(value = "storage add {type} {storage}", view = "silent", prompted = "password")
    @Command(value = "pvesm add {type} {storage}", view = "silent")
    @Allowed(value = ALLOCATE, path = "/storage")
    public Changed create(
            @Name("storage") @Field(value = "storage ID", pattern = StorageConfig.ID, rule = StorageConfig.ID_RULE)
                    String id,
            @Field("storage type, such as dir or nfs") String type,
            StorageKeys parameters)
            throws InterruptedException {
        var types = String.join(", ", new TreeSet<>(StorageType.SCHEMA.types().keySet()));
        var keys = StorageType.SCHEMA
                .keys(type)
                .orElseThrow(() -> OperationException.invalid("type", "must be one of " + types));
        var values = SchemaParameters.forCreate(keys, parameters.withoutSecrets(type));
        files.updateSections(StorageConfig.FILE, SectionSyntax.STANDARD, DigestParameter.ANY, file -> {
            if (new StorageConfig(file).find(id).isPresent()) {
                throw OperationException.invalid("storage", "storage '" + id + "' already exists");
            }
            return file.with(type + ":" + id, values);
        });
        storePassword(id, type, parameters.password.orElse(null));
        return new Changed(id, type);
    }

    @Operation("Change the definition of a storage.\nThe keys that its type requires cannot be changed.")
    @Route("PUT /storage/{storage}")
    @Command(value = "storage set {storage}", view = "silent", prompted = "password")
    @Command(value = "pvesm set {storage}", view = "silent")
    @Allowed(value = ALLOCATE, path = "/storage")
    public Changed update(
            @Name("storage") @Field("storage ID") StorageId id,
            UpdateParameters update,
            StorageKeys parameters,
            OperationContext context)
            throws InterruptedException {
        if (context.isCommand()
                && parameters.given.values().isEmpty()
                && parameters.password.isEmpty()
                && update.deleted().isEmpty()) {
            throw new OperationException(Kind.INVALID, "no change is given; --help lists the options");
        }
        if (update.deleted().contains(PASSWORD)
                && !parameters.password.orElse("").isEmpty()) {
            throw OperationException.invalid("delete", "cannot set and delete 'password' in one request");
        }
        var type = new AtomicReference<>("");
        files.updateSections(StorageConfig.FILE, SectionSyntax.STANDARD, update.digest(), file -> {
            var config = new StorageConfig(file);
            var storage = id.in(config);
            type.set(storage.type());
            var keys = StorageType.of(storage.type()).keys();
            for (var key : storage.section().properties().keySet()) {
                keys = keys.type(key).isPresent() ? keys : keys.optional(ValueType.STRING, key);
            }
            keys = WITH_PASSWORD.contains(storage.type()) ? keys.optional(ValueType.STRING, PASSWORD) : keys;
            return config.with(
                    storage,
                    SchemaParameters.forUpdate(
                            keys, storage.section(), parameters.withoutSecrets(storage.type()), update));
        });
        var changed = new Changed(id.text(), String.valueOf(type.get()));
        storePassword(
                id.text(),
                changed.type(),
                parameters.password.orElse(update.deleted().contains(PASSWORD) ? "" : null));
        return changed;
    }

    @Operation("Remove the definition of a storage, and its password.\nIts data remains.")
    @Route("DELETE /storage/{storage}")
    @Command("storage|pvesm remove {storage}")
    @Allowed(value = ALLOCATE, path = "/storage")
    public void delete(@Name("storage") @Field("storage ID") StorageId id, DigestParameter digest)
            throws InterruptedException {
        var type = new AtomicReference<>("");
        files.updateSections(StorageConfig.FILE, SectionSyntax.STANDARD, digest, file -> {
            var storage = id.in(new StorageConfig(file));
            if (id.text().equals(StorageConfig.LOCAL)) {
                throw OperationException.invalid("storage", "storage 'local' always exists; set disable=1 instead");
            }
            type.set(storage.type());
            return file.without(storage.section().id());
        });
        storePassword(id.text(), String.valueOf(type.get()), "");
    }

    static ProgramResult silent(Changed result) {
        return ProgramResult.of(ProgramResult.OK, "", result);
    }

    /** Keeps the password if it is null, and removes it if it is empty. */
    private void storePassword(String id, String type, @Nullable String password) throws InterruptedException {
        var path = "priv/storage/" + id + ".pw";
        if (password == null || !WITH_PASSWORD.contains(type)) {
            return;
        }
        var line = (type.equals("cifs") ? "password=" : "") + password + "\n"; // mount.cifs reads the file
        files.storeSecret(
                path,
                password.isEmpty() ? "" : line,
                reason -> "storage.cfg was changed, but " + path + " was not: " + reason
                        + "; set or remove the password again");
    }
}
