package org.quorate.storage.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.quorate.inventory.NodeDirectory;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.formats.VolumeId;
import org.quorate.spi.storage.StorageDriver;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.ClaimedVolume;
import org.quorate.storage.ListedVolume;
import org.quorate.storage.SpaceGuard;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageStatus;
import org.quorate.storage.Storages;
import org.quorate.storage.Volume;
import org.quorate.storage.VolumeClaim;
import org.quorate.storage.Volumes;
import org.quorate.storage.driver.CephClients;
import org.quorate.storage.driver.DiskImages;
import org.quorate.storage.driver.FileDriver;
import org.quorate.storage.driver.HostPaths;
import org.quorate.storage.driver.LocalPaths;
import org.quorate.storage.driver.LvmDriver;
import org.quorate.storage.driver.LvmThinDriver;
import org.quorate.storage.driver.Mounts;
import org.quorate.storage.driver.RbdDriver;
import org.quorate.storage.driver.SecretFiles;
import org.quorate.storage.driver.StorageTools;
import org.quorate.storage.service.StorageCalls.Call;
import org.quorate.support.Renaming;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Applies the rules of {@code storage.cfg} that are common to all types, and passes each operation to the driver. */
@Component(configurationPid = NodeStorage.PID, configurationPolicy = ConfigurationPolicy.REQUIRE)
@Designate(ocd = NodeStorage.Config.class)
@OnDemand(Subsystem.STORAGE)
public final class NodeStorage implements Volumes, Storages {
    static final String PID = "org.quorate.storage";

    private static final System.Logger LOG = System.getLogger(NodeStorage.class.getName());
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration MOUNT_TIMEOUT = Duration.ofSeconds(20);

    @ObjectClassDefinition(name = "Storage")
    @interface Config {
        @AttributeDefinition(
                name = "Root of local storage",
                description = "Prefix for the paths of storage that is not shared, for several nodes on one machine."
                        + " A relative path starts at the home directory.")
        String local_root() default "/";

        @AttributeDefinition(
                name = "Local path",
                required = false,
                description = "Directory that replaces " + LocalPaths.STANDARD
                        + " on this node. A relative path starts at the home directory.")
        String local_path() default "";
    }

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable NodeDirectory nodes;

    private final Definitions definitions;
    private final Drivers drivers;
    private final Claims claims;
    private final VolumeChanges changes;
    private final StatusProbes probes;
    private final Mounts mounts;
    private final StorageTools programs;
    private final CephClients ceph;
    private final BooleanSupplier isRenaming;

    /** Creates the service without accessing any storage. */
    @Activate
    public NodeStorage(
            @Reference ClusterTree tree, @Reference NodeIdentity self, @Reference NodeHome home, Config config) {
        this(
                tree,
                self.name(),
                paths(home.root().toAbsolutePath(), config),
                home.run().toAbsolutePath(),
                StorageTools.installed(),
                Mounts.SYSTEM,
                ChronoUnit.FOREVER.getDuration());
    }

    private static LocalPaths paths(Path home, Config config) {
        var root = home.resolve(config.local_root());
        return config.local_path().isEmpty()
                ? LocalPaths.below(root)
                : new LocalPaths(root, home.resolve(config.local_path()));
    }

    /** Takes a limit for each wait for another user of a volume. */
    NodeStorage(
            ClusterTree tree,
            String node,
            LocalPaths paths,
            Path run,
            StorageTools programs,
            Mounts mounts,
            Duration maxWait) {
        var files = new Definitions(tree, node);
        definitions = files;
        isRenaming = () -> Renaming.isUnderWay(tree);
        this.mounts = mounts;
        this.programs = programs;
        ceph = new CephClients(run.resolve("ceph"), files::read);
        drivers = new Drivers(
                new FileDriver(paths, programs, mounts, id -> new String(files.read(SecretFiles.password(id)), UTF_8)),
                new LvmDriver(programs, node),
                new LvmThinDriver(programs),
                new RbdDriver(programs, ceph),
                new StorageLocks(tree));
        probes = new StatusProbes(drivers);
        claims = new Claims(this, definitions, this::isRemoved, maxWait);
        changes = new VolumeChanges(this, definitions, drivers, claims, programs);
    }

    @Deactivate
    void close() {
        claims.close();
    }

    private boolean isRemoved(String node) {
        var directory = nodes;
        // During a rename, claims still have a name that the directory no longer knows.
        return directory != null && directory.find(node).isEmpty() && !isRenaming.getAsBoolean();
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addDriver(StorageDriver driver, Map<String, Object> properties) {
        if (properties.get(StorageDriver.TYPE) instanceof String type
                && !FileDriver.TYPES.contains(type)
                && !type.equals("lvm")) {
            drivers.add(type, driver);
        } else {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "storage driver " + driver.getClass().getName() + " is ignored; set its property "
                            + StorageDriver.TYPE + " to a type that is not built in");
        }
    }

    void removeDriver(StorageDriver driver) {
        drivers.remove(driver);
    }

    @Override
    public List<StorageStatus> status(Predicate<String> selected, boolean mount)
            throws StorageException, InterruptedException {
        var all = definitions.config().storages();
        ceph.retain(all.stream().map(StorageDefinition::id).toList());
        var storages =
                all.stream().filter(storage -> selected.test(storage.id())).toList();
        return probes.measure(storages, definitions, mount, mount ? MOUNT_TIMEOUT : STATUS_TIMEOUT);
    }

    @Override
    public List<ListedVolume> content(String id) throws StorageException, InterruptedException {
        var storage = definitions.enabled(id);
        return explained("cannot list storage '" + id + "'", () -> {
            if (drivers.usage(storage, true).isEmpty()) {
                throw new StorageException(drivers.whyInactive(storage));
            }
            return listed(storage);
        });
    }

    @Override
    public List<Volume> list(String id) throws StorageException, InterruptedException {
        var storage = definitions.enabled(id);
        return explained("cannot list storage '" + id + "'", () -> listed(storage)).stream()
                .map(ListedVolume::volume)
                .toList();
    }

    private List<ListedVolume> listed(StorageSettings storage) throws StorageException, InterruptedException {
        return drivers.query(
                storage,
                "list",
                driver -> driver.list(storage).stream()
                        .sorted(Comparator.comparing(listed -> listed.volume().id()))
                        .toList());
    }

    @Override
    public Optional<Volume> find(String volume) throws StorageException, InterruptedException {
        if (isHostPath(volume)) {
            return explained("cannot use " + volume, () -> drivers.onPath(volume, () -> HostPaths.find(volume)));
        }
        var id = parse(volume);
        var storage = definitions.enabled(id.storage());
        return explained(
                "cannot use storage '" + id.storage() + "'",
                () -> drivers.query(storage, "find", driver -> driver.find(storage, id.name())));
    }

    @Override
    public Optional<String> outage(String volume) throws InterruptedException {
        var id = VolumeId.parse(volume).filter(_ -> !isHostPath(volume));
        try {
            if (isHostPath(volume)) {
                drivers.onPath(volume, () -> {
                    HostPaths.requirePresent(volume, mounts);
                    return true;
                });
            } else if (id.isPresent()) {
                var storage =
                        definitions.config().find(id.get().storage()).filter(each -> each.isOn(definitions.node()));
                if (storage.isPresent()) {
                    drivers.requirePresent(
                            definitions.settings(storage.get()), id.get().name());
                }
            }
            return Optional.empty();
        } catch (StorageException e) {
            var subject = id.map(each -> "storage '" + each.storage() + "'").orElse(volume);
            return Optional.of(subject + " is not available on " + definitions.node() + ": " + e.getMessage());
        }
    }

    @Override
    public Volume allocate(String id, long guest, Optional<String> name, Optional<String> format, long bytes)
            throws StorageException, InterruptedException {
        try (var claim = claims.begin(guest, "allocate")) {
            return claim.allocate(id, name, format, bytes);
        }
    }

    @Override
    public VolumeClaim claim(long guest, String operation) {
        return claims.begin(guest, operation);
    }

    @Override
    public void markRunning(long guest, Collection<String> volumes) throws StorageException {
        claims.markRunning(guest, volumes);
    }

    @Override
    public void markStopped(long guest) {
        claims.markStopped(guest);
    }

    @Override
    public Set<Long> markedRunning() {
        return claims.running();
    }

    @Override
    public List<ClaimedVolume> claims() throws StorageException {
        try {
            return claims.others().list();
        } catch (TreeException e) {
            throw new StorageException("cannot read the claims on volumes: " + e.getMessage(), e);
        }
    }

    @Override
    public int releaseClaims(String node, boolean force) throws StorageException, InterruptedException {
        try {
            return claims.others().release(node, force);
        } catch (TreeException e) {
            throw new StorageException("cannot release the claims of node " + node + ": " + e.getMessage(), e);
        }
    }

    @Override
    public Volume activate(String volume) throws StorageException, InterruptedException {
        var found = require(volume);
        if (isHostPath(volume)) {
            return found;
        }
        var id = parse(volume);
        var storage = definitions.enabled(id.storage());
        return explained("cannot activate volume " + volume, () -> {
            requireContent(storage, found.content());
            return drivers.query(storage, "activate", driver -> {
                driver.activate(storage, id.name());
                return found;
            });
        });
    }

    @Override
    public void deactivate(String volume) throws StorageException, InterruptedException {
        if (isHostPath(volume)) {
            return;
        }
        var id = parse(volume);
        // A storage may have been disabled or removed while a guest used it. Files and Ceph images need no release, and
        // so no server.
        var storage = definitions
                .config()
                .find(id.storage())
                .filter(definition -> drivers.of(definition.type())
                        .filter(driver -> driver instanceof FileDriver || driver instanceof RbdDriver)
                        .isEmpty());
        if (storage.isPresent()) {
            var settings = definitions.settings(storage.get());
            explained(
                    "cannot deactivate volume " + volume,
                    () -> drivers.query(settings, "deactivate", driver -> {
                        if (driver.find(settings, id.name()).isPresent()) {
                            driver.deactivate(settings, id.name());
                        }
                        return true;
                    }));
        }
    }

    @Override
    public Volume inspect(String volume) throws StorageException, InterruptedException {
        var found = require(volume);
        return explained(
                "cannot use the image " + volume,
                () -> drivers.onPath(
                        volume, DiskImages.checkTimeout(found), () -> new DiskImages(programs).inspect(found)));
    }

    @Override
    public void copy(Volume source, Volume target, long bytesPerSecond, Consumer<String> log)
            throws StorageException, InterruptedException {
        changes.copy(source, target, bytesPerSecond, log);
    }

    @Override
    public void verify(Volume source, Volume copy, Consumer<String> log) throws StorageException, InterruptedException {
        changes.compare(source, copy, log);
    }

    @Override
    public SpaceGuard spaceGuard(String volume) throws StorageException {
        return changes.spaceOf(volume);
    }

    @Override
    public Volume resize(String volume, long bytes, boolean inUse) throws StorageException, InterruptedException {
        return changes.resize(volume, bytes, inUse);
    }

    @Override
    public Volume makeTemplate(String volume) throws StorageException, InterruptedException {
        return changes.makeTemplate(volume);
    }

    @Override
    public Path directory(String id, String content) throws StorageException, InterruptedException {
        var storage = definitions.enabled(id);
        return explained("cannot write to storage '" + id + "'", () -> {
            if (!(drivers.of(storage.type()).orElse(null) instanceof FileDriver files)) {
                throw new StorageException("the type " + storage.type()
                        + " does not take files; choose a storage of type dir, nfs or cifs");
            }
            requireContent(storage, content);
            return drivers.query(storage, "directory", _ -> files.directory(storage, content));
        });
    }

    @Override
    public Optional<String> findUser(String volume, long guest, List<String> kept)
            throws StorageException, InterruptedException {
        var found = find(volume);
        return found.isEmpty() ? Optional.empty() : guard(found.get()).findUser(guest, kept);
    }

    @Override
    public void requireDisposable(String volume) throws StorageException, InterruptedException {
        var found = find(volume);
        if (found.isPresent()) {
            guard(found.get()).requireDisposable();
        }
    }

    @Override
    public void free(String volume) throws StorageException, InterruptedException {
        changes.free(volume);
    }

    @Override
    public void requireUnused(String volume) throws StorageException, InterruptedException {
        changes.freeUnused(volume, false);
    }

    @Override
    public void freeUnused(String volume) throws StorageException, InterruptedException {
        changes.freeUnused(volume, true);
    }

    VolumeGuard guard(Volume volume) {
        return new VolumeGuard(volume, this, definitions, drivers);
    }

    VolumeChanges changes() {
        return changes;
    }

    Volume require(String volume) throws StorageException, InterruptedException {
        return find(volume).orElseThrow(() -> missing(volume));
    }

    StorageException missing(String volume) {
        return new StorageException(
                "volume " + volume + " does not exist on " + definitions.node() + "; check its name");
    }

    /** The name of a disk does not show whether a virtual machine or a container uses it, so either content type allows it. */
    static void requireContent(StorageSettings storage, String content) throws StorageException {
        boolean allowed = VolumeChanges.DISKS.contains(content)
                ? storage.content().stream().anyMatch(VolumeChanges.DISKS::contains)
                : storage.content().contains(content);
        if (!allowed) {
            throw new StorageException(
                    "the storage does not allow the content type " + content + "; add that to its key content");
        }
    }

    private static boolean isHostPath(String volume) {
        return volume.startsWith("/");
    }

    static VolumeId parse(String volume) throws StorageException {
        return VolumeId.parse(volume)
                .orElseThrow(() -> new StorageException("'" + volume + "' is not a volume ID; use STORAGE:NAME"));
    }

    /** Adds the operation and the node to the message of a failure. */
    <T> T explained(String operation, Call<T> call) throws StorageException, InterruptedException {
        try {
            return call.call();
        } catch (StorageException e) {
            throw new StorageException(operation + " on " + definitions.node() + ": " + e.getMessage(), e);
        }
    }
}
