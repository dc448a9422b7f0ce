package org.quorate.storage.operations;

import static org.quorate.storage.operations.DefinitionChange.PASSWORD;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.quorate.access.Caller;
import org.quorate.inventory.NodeDirectory;
import org.quorate.pve.edit.ConfigFiles;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.SchemaParameters;
import org.quorate.pve.edit.StorageRules;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.SectionSyntax;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.formats.ValueType;
import org.quorate.pve.formats.Values;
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
import org.quorate.spi.storage.StorageDriver;
import org.quorate.storage.driver.SecretFiles;
import org.quorate.storage.driver.UnsupportedKeys;
import org.quorate.tree.ClusterTree;

/** Reads and changes the definitions in {@code storage.cfg}. A change neither creates, mounts nor erases anything on a node. */
@Component
public final class DefinitionOperations implements OperationProvider {
    private static final String ALLOCATE = "Datastore.Allocate";

    /** The keys that mean the same for every type, and can be changed without its plugin. */
    private static final Set<String> PLACEMENT = Set.of("nodes", "disable");

    /** Proxmox VE stores these parameters below {@code priv}, and only a marker in {@code storage.cfg}. */
    private static final List<String> KEY_MATERIAL = List.of("encryption-key", "master-pubkey", "keyring");

    private final ConfigFiles files;

    @Reference(service = StorageDriver.class)
    volatile List<Map<String, Object>> drivers = List.of();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile @Nullable NodeDirectory nodes;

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
                    value = "password (cifs, pbs, esxi, plugins), which is stored below priv",
                    pattern = "[^\\r\\n]*",
                    longest = OpenParameters.MAX_VALUE_CHARS)
            Optional<String> password,

            @Secret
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

        /** Returns the keys and the password, and refuses secrets that the type cannot store. */
        Map<String, String> all(String type, StorageRules rules, OperationContext context) {
            for (var key : KEY_MATERIAL) {
                if (given.values().containsKey(key) && !rules.secrets().contains(key)) {
                    throw OperationException.invalid(
                            key, "is not supported; store the key below priv and edit storage.cfg");
                }
            }
            if (password.isPresent() && !rules.secrets().contains(PASSWORD)) {
                throw OperationException.invalid(PASSWORD, "is not supported for storage type " + type);
            }
            var all = withPassword(given.values());
            if (!rules.declared()) {
                all.computeIfPresent(KeyringParameter.NAME, (_, value) -> KeyringParameter.text(value, context));
            }
            return all;
        }

        /** Adds the password as it was given. Validation strips the spaces around a value. */
        Map<String, String> withPassword(Map<String, String> values) {
            var all = new TreeMap<>(values);
            password.ifPresent(text -> all.put(PASSWORD, text));
            return all;
        }
    }

    /** Creates the operations. */
    @Activate
    public DefinitionOperations(@Reference ClusterTree tree) {
        files = new ConfigFiles(tree);
    }

    private StorageConfig config() {
        return files.view().storages();
    }

    private StorageRules rules(String type) {
        return StorageRules.byType(drivers).getOrDefault(type, StorageRules.undeclared(type));
    }

    private Definition definition(StorageConfig config, StorageDefinition storage) {
        var rules = rules(storage.type());
        var values = new TreeMap<>(storage.values());
        rules.keys().typed(storage.section().properties()).forEach((key, value) -> {
            if (value instanceof Long && values.get(key) instanceof String) {
                values.put(key, value);
            }
        });
        values.keySet().removeAll(rules.secrets());
        return new Definition(storage.id(), storage.type(), config.digest(), values);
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

    @Operation(
            "Define a storage.\nEvery key of its type in storage.cfg is an option. For rbd, keyring is a file in a command, and its text in a request.")
    @Route("POST /storage")
    @Command(value = "storage add {type} {storage}", view = "silent", prompted = "password")
    @Command(value = "pvesm add {type} {storage}", view = "silent")
    @Allowed(value = ALLOCATE, path = "/storage")
    public Changed create(
            @Name("storage") @Field(value = "storage ID", pattern = StorageConfig.ID, rule = StorageConfig.ID_RULE)
                    String id,
            @Field("storage type, such as dir or nfs") String type,
            StorageKeys parameters,
            OperationContext context)
            throws InterruptedException {
        var types = StorageRules.byType(drivers);
        var rules = types.get(type);
        if (rules == null) {
            throw OperationException.invalid(
                    "type",
                    "must be one of " + String.join(", ", types.keySet())
                            + "; other types need their plugin on this node");
        }
        var change = new DefinitionChange(
                id,
                type,
                rules,
                parameters.withPassword(
                        SchemaParameters.forCreate(rules.keys(), parameters.all(type, rules, context))));
        SystemDirectories.requireOutside(context.caller(), type, Map.of(), change.values());
        files.updateSections(StorageConfig.FILE, SectionSyntax.STANDARD, DigestParameter.ANY, file -> {
            if (new StorageConfig(file).find(id).isPresent()) {
                throw OperationException.invalid("storage", "storage '" + id + "' already exists (ID already defined)");
            }
            return file.with(type + ":" + id, change.ofSection(Map.of()));
        });
        change.storeSecrets(files, true);
        if (!UnsupportedKeys.isBuiltIn(type)
                && drivers.stream().noneMatch(driver -> type.equals(driver.get(StorageDriver.TYPE)))) {
            context.warn("warning: this node cannot create volumes on storage of type " + type
                    + "; install a plugin for it");
        }
        warnOfIneffectiveKeys(change, context);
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
        var applied = new AtomicReference<DefinitionChange>();
        files.updateSections(StorageConfig.FILE, SectionSyntax.STANDARD, update.digest(), file -> {
            var config = new StorageConfig(file);
            var storage = id.in(config);
            var change = validate(storage, parameters, update, context);
            SystemDirectories.requireOutside(
                    context.caller(), change.type(), storage.section().properties(), change.values());
            applied.set(change);
            return config.with(storage, change.ofSection(storage.section().properties()));
        });
        var change = Objects.requireNonNull(applied.get());
        change.storeSecrets(files, false);
        warnOfIneffectiveKeys(change, context);
        return new Changed(id.text(), change.type());
    }

    private DefinitionChange validate(
            StorageDefinition storage, StorageKeys parameters, UpdateParameters update, OperationContext context) {
        var rules = rules(storage.type());
        var keys = rules.withOptionalSecrets();
        for (var key : storage.section().properties().keySet()) {
            keys = keys.type(key).isPresent() ? keys : keys.optional(ValueType.STRING, key);
        }
        var values = SchemaParameters.forUpdate(
                keys, storage.section(), parameters.all(storage.type(), rules, context), update);
        // Without the declaration, a secret could not be told from another key.
        boolean lacksPlugin = !rules.declared() && files.read(SecretFiles.options(storage.id())).length > 0;
        values.forEach((key, value) -> {
            if (lacksPlugin && !PLACEMENT.contains(key)) {
                throw OperationException.invalid(
                        key, "can be changed only on a node with the plugin for storage type " + storage.type());
            }
            if (value.isEmpty() && rules.keys().requiredKeys().contains(key)) {
                throw OperationException.invalid(key, "is required");
            }
        });
        return new DefinitionChange(storage.id(), storage.type(), rules, parameters.withPassword(values));
    }

    /** These are not errors, because Proxmox VE may use the key, and an unknown node may join later. */
    private void warnOfIneffectiveKeys(DefinitionChange change, OperationContext context) {
        UnsupportedKeys.describe(change.id(), change.type(), change.values())
                .forEach(message -> context.warn("warning: " + message));
        var cluster = nodes;
        for (var node : Values.list(change.values().getOrDefault("nodes", ""))) {
            if (cluster != null && cluster.find(node).isEmpty()) {
                context.warn("warning: node '" + node
                        + "' is not in the cluster; unless it will join, correct it with 'pvesm set " + change.id()
                        + " --nodes'");
            }
        }
    }

    @Operation("Remove the definition of a storage, and its secrets.\nIts data remains.")
    @Route("DELETE /storage/{storage}")
    @Command("storage|pvesm remove {storage}")
    @Allowed(value = ALLOCATE, path = "/storage")
    public void delete(@Name("storage") @Field("storage ID") StorageId id, DigestParameter digest)
            throws InterruptedException {

        files.updateSections(StorageConfig.FILE, SectionSyntax.STANDARD, digest, file -> {
            var storage = id.in(new StorageConfig(file));
            if (id.text().equals(StorageConfig.LOCAL)) {
                throw OperationException.invalid("storage", "storage 'local' always exists; set disable=1 instead");
            }

            return file.without(storage.section().id());
        });
        DefinitionChange.removeSecrets(files, id.text());
    }

    static ProgramResult silent(Changed result) {
        return ProgramResult.of(ProgramResult.OK, "", result);
    }
}
