package org.quorate.storage.driver;

import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import org.quorate.pve.formats.VolumeId;
import org.quorate.spi.storage.Allocation;
import org.quorate.spi.storage.StorageDriver;
import org.quorate.spi.storage.StorageLock;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.ListedVolume;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.Volume;
import org.quorate.storage.driver.StorageTools.Outcome;
import org.quorate.storage.driver.StorageTools.Program;
import org.quorate.support.RbdImage;

/** Keeps the disks of VMs in a pool of an existing Ceph cluster. QEMU opens them with librbd, so nothing is mapped on the node. */
public final class RbdDriver implements StorageDriver {
    private static final Program RBD = new Program("rbd", "ceph-common");
    private static final Program RADOS = new Program("rados", "ceph-common");
    private static final Program CEPH = new Program("ceph", "ceph-common");
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(18);

    /** Short enough to finish before the cluster lock expires. */
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(60);

    /** The caller's own timeout, which depends on the size, expires earlier. */
    private static final Duration REMOVE_TIMEOUT = Duration.ofDays(365);

    private static final int KIB = 1024;

    /** The exit code of {@code rbd} for a missing pool, image or part of an image: ENOENT. */
    private static final int MISSING = 2;

    private static final int NOT_PERMITTED = 1;
    private static final int TIMED_OUT = 110;

    private final StorageTools programs;
    private final CephClients clients;

    /** Creates the driver. */
    public RbdDriver(StorageTools programs, CephClients clients) {
        this.programs = programs;
        this.clients = clients;
    }

    @Override
    public void connect(StorageSettings storage) throws StorageException {
        clients.update(storage);
    }

    @Override
    public Optional<StorageUsage> usage(StorageSettings storage) throws StorageException, InterruptedException {
        connect(storage);
        names(storage); // the monitors report a pool's size even if its OSDs are down
        var client = clients.image(storage, "");
        var name = CephClients.name(storage, "data-pool").orElse(client.pool());
        var report = programs.json(CEPH, QUERY_TIMEOUT, arguments(client, "df", "--format=json"));
        for (var pool : report.asJsonObject().getJsonArray("pools").getValuesAs(JsonObject.class)) {
            if (pool.getString("name").equals(name)) {
                var stats = pool.getJsonObject("stats");
                long used = stats.getJsonNumber("stored").longValue();
                long free = stats.getJsonNumber("max_avail").longValue();
                return Optional.of(new StorageUsage(used + free, used, free));
            }
        }
        return Optional.of(new StorageUsage(0, 0, 0)); // no Ceph manager has reported on the pool yet
    }

    @Override
    public List<ListedVolume> list(StorageSettings storage) throws StorageException, InterruptedException {
        var volumes = new ArrayList<ListedVolume>();
        // If it cannot open some images, rbd fails, but still lists the others.
        var listing = listing(storage, "--long");
        var others = new TreeSet<>(listing.status() == 0 ? List.<String>of() : names(storage));
        if (listing.output().isBlank()) {
            throw unreadablePool(storage, listing);
        }
        for (var image : listing.json().asJsonArray().getValuesAs(JsonObject.class)) {
            var name = image.getString("image");
            others.remove(name);
            if (!image.containsKey("snapshot") && DiskNames.BLOCK.matcher(name).matches()) {
                var parent = image.getOrDefault("parent", JsonValue.EMPTY_JSON_OBJECT)
                        .asJsonObject();
                var base = parent.getString("image", "");
                var id = base.startsWith("base-")
                                && DiskNames.BLOCK.matcher(base).matches()
                        ? base + "/" + name
                        : name;
                volumes.add(new ListedVolume(describe(storage, id, image), Instant.EPOCH));
            }
        }
        for (var name : others) {
            if (DiskNames.BLOCK.matcher(name).matches()) {
                volumes.add(new ListedVolume(examine(storage, name), Instant.EPOCH));
            }
        }
        return volumes;
    }

    @Override
    public Optional<Volume> find(StorageSettings storage, String name) throws StorageException, InterruptedException {
        var image = image(storage, name);
        // The exit code of "rbd info" is the same for a missing image and for a missing pool.
        return names(storage).contains(image.image()) ? Optional.of(examine(storage, name)) : Optional.empty();
    }

    /** Describes an image that the pool lists. */
    private Volume examine(StorageSettings storage, String name) throws StorageException, InterruptedException {
        var image = image(storage, name);
        var info = attempt(image, "info", image.spec());
        if (info.status() == TIMED_OUT) {
            throw info.failure();
        }
        return info.status() == 0
                ? describe(storage, name, info.json().asJsonObject())
                : Failures.unreadable(storage, name, image.path(), StorageDirectory.IMAGES);
    }

    @Override
    public void activate(StorageSettings storage, String name) throws StorageException, InterruptedException {
        var image = image(storage, name);
        if (queryIfPresent(image, "info", image.spec()).isEmpty()) {
            throw new StorageException("the Ceph image " + image.spec()
                    + " is partly deleted and cannot be opened; detach it from its guest, and delete it with 'pvesm free "
                    + storage.id() + ":" + name + "'");
        }
    }

    @Override
    public Volume allocate(StorageSettings storage, Allocation request, StorageLock lock)
            throws StorageException, InterruptedException {
        try (var held = lock.acquire()) {
            var image = image(storage, DiskNames.choose(request, names(storage)));
            var arguments = arguments(image, "create", size(request.bytes()), image.spec());
            CephClients.name(storage, "data-pool").ifPresent(pool -> arguments.add("--data-pool=" + pool));
            held.check();
            programs.run(RBD, CHANGE_TIMEOUT, arguments);
            return describe(storage, image.image(), info(image));
        }
    }

    @Override
    public long resize(StorageSettings storage, String name, long bytes, boolean inUse, StorageLock lock)
            throws StorageException, InterruptedException {
        var image = image(storage, name);
        if (!inUse) {
            change(lock, arguments(image, "resize", "--no-progress", size(bytes), image.spec()));
        }
        return Math.ceilDiv(bytes, KIB) * KIB;
    }

    @Override
    public boolean rename(StorageSettings storage, String name, String newName, StorageLock lock)
            throws StorageException, InterruptedException {
        var image = image(storage, name);
        change(
                lock,
                arguments(image, "rename", image.spec(), image(storage, newName).spec()));
        return true;
    }

    @Override
    public void free(StorageSettings storage, String name, StorageLock lock)
            throws StorageException, InterruptedException {
        var image = image(storage, name);
        if (!names(storage).contains(image.image())) {
            return;
        }
        lock.acquire().close(); // fails without quorum, before any data is destroyed
        var snapshots = queryIfPresent(image, "snap", "ls", image.spec())
                .orElse(JsonValue.EMPTY_JSON_ARRAY)
                .asJsonArray()
                .getValuesAs(JsonObject.class);
        if (!snapshots.isEmpty()) {
            if (!query(image, "children", image.spec()).asJsonArray().isEmpty()) {
                throw new StorageException(
                        "volume " + name + " is the base of a linked clone; delete that clone first");
            }
            for (var snapshot : snapshots) { // Proxmox VE protects this snapshot of each template
                if (snapshot.getString("name").equals("__base__")
                        && snapshot.getString("protected", "").equals("true")) {
                    change(lock, arguments(image, "snap", "unprotect", image.spec() + "@__base__"));
                }
            }
            programs.run(RBD, REMOVE_TIMEOUT, arguments(image, "snap", "purge", "--no-progress", image.spec()));
        }
        programs.run(RBD, REMOVE_TIMEOUT, arguments(image, "rm", "--no-progress", image.spec()));
    }

    /** Throws if a client on any machine has an image open for writing. */
    public void requireClosed(String volume, RbdImage image) throws StorageException, InterruptedException {
        var client = writer(image);
        if (client.isPresent()) {
            throw new StorageException("volume " + volume + " is in use by the Ceph client " + client.get()
                    + "; stop the guest or the program first, or wait 30 seconds if it was killed");
        }
    }

    /** Returns the address of a client that has an image open for writing. A mirror daemon also watches the image, but only reads it. */
    public Optional<String> writer(RbdImage image) throws StorageException, InterruptedException {
        var watchers = queryIfPresent(image, "status", image.spec())
                .map(status -> status.asJsonObject().getJsonArray("watchers"))
                .orElse(JsonValue.EMPTY_JSON_ARRAY);
        var mirrors = watchers.isEmpty() ? "" : mirrorDaemons(image);
        return watchers.getValuesAs(JsonObject.class).stream()
                .map(watcher -> watcher.getString("address"))
                .filter(address -> !mirrors.contains("watcher=" + address + " "))
                .findFirst();
    }

    /** Lists the clients that follow the pool's mirroring state. The object does not exist in a pool that is not mirrored. */
    private String mirrorDaemons(RbdImage image) throws StorageException, InterruptedException {
        var arguments = arguments(
                image, "--pool", image.pool(), "--namespace", image.namespace(), "listwatchers", "rbd_mirroring");
        return programs.attempt(RADOS, QUERY_TIMEOUT, arguments).output();
    }

    /** Returns whether two storages lead to one image. Equal names can also belong to different clusters. */
    public boolean isSame(RbdImage one, RbdImage other) throws StorageException, InterruptedException {
        return one.spec().equals(other.spec()) && id(one).equals(id(other));
    }

    private Optional<JsonValue> id(RbdImage image) throws StorageException, InterruptedException {
        return queryIfPresent(image, "info", image.spec())
                .map(info -> info.asJsonObject().get("id"));
    }

    /** The name of a linked clone begins with that of its base. */
    private RbdImage image(StorageSettings storage, String name) throws StorageException {
        return clients.image(storage, DiskNames.valid(name.replaceFirst("^base-[^/]+/", "")));
    }

    private Volume describe(StorageSettings storage, String name, JsonObject image) throws StorageException {
        var id = new VolumeId(storage.id(), name);
        return new Volume(
                id.toString(),
                image(storage, name).path(),
                "raw",
                StorageDirectory.IMAGES,
                image.getJsonNumber("size").longValue(),
                OptionalLong.of(id.owner().orElseThrow()),
                true);
    }

    private List<String> names(StorageSettings storage) throws StorageException, InterruptedException {
        var listing = listing(storage);
        if (listing.status() != 0) {
            throw unreadablePool(storage, listing);
        }
        return listing.json().asJsonArray().getValuesAs(JsonString::getString);
    }

    private Outcome listing(StorageSettings storage, String... options) throws StorageException, InterruptedException {
        var pool = clients.image(storage, "");
        var arguments = arguments(pool, "ls", "--format=json", "--pool", pool.pool(), "--namespace", pool.namespace());
        arguments.addAll(List.of(options));
        programs.require(RBD);
        try {
            return programs.attempt(RBD, QUERY_TIMEOUT, arguments);
        } catch (StorageException e) {
            throw unreadablePool(pool, "check the cluster and monhost", e);
        }
    }

    /** The exit code of {@code rbd} is an error number. */
    private StorageException unreadablePool(StorageSettings storage, Outcome listing) throws StorageException {
        var remedy = switch (listing.status()) {
            case MISSING -> "check that the pool and the namespace exist";
            case NOT_PERMITTED -> "check the capabilities of that client";
            case TIMED_OUT -> "check the cluster and monhost";
            default -> "check the cluster, monhost and the keyring";
        };
        return unreadablePool(clients.image(storage, ""), remedy, listing.failure());
    }

    private static StorageException unreadablePool(RbdImage pool, String remedy, StorageException cause) {
        return new StorageException(
                "cannot read the Ceph pool " + pool.pool() + " as client." + pool.user() + "; " + remedy + ". "
                        + cause.getMessage(),
                cause);
    }

    private JsonObject info(RbdImage image) throws StorageException, InterruptedException {
        return query(image, "info", image.spec()).asJsonObject();
    }

    private JsonValue query(RbdImage client, String... command) throws StorageException, InterruptedException {
        var outcome = attempt(client, command);
        outcome.require();
        return outcome.json();
    }

    /** Returns empty for an image that is partly deleted. Any other failure is thrown, because it says nothing about the image. */
    private Optional<JsonValue> queryIfPresent(RbdImage image, String... command)
            throws StorageException, InterruptedException {
        var outcome = attempt(image, command);
        if (outcome.status() == MISSING) {
            return Optional.empty();
        }
        outcome.require();
        return Optional.of(outcome.json());
    }

    private Outcome attempt(RbdImage client, String... command) throws StorageException, InterruptedException {
        var arguments = arguments(client, command);
        arguments.add("--format=json");
        return programs.attempt(RBD, QUERY_TIMEOUT, arguments);
    }

    private void change(StorageLock lock, List<String> arguments) throws StorageException, InterruptedException {
        try (var held = lock.acquire()) {
            held.check();
            programs.run(RBD, CHANGE_TIMEOUT, arguments);
        }
    }

    private static String size(long bytes) {
        return "--size=" + Math.ceilDiv(bytes, KIB) + "K";
    }

    private static List<String> arguments(RbdImage client, String... command) {
        var arguments = new ArrayList<>(List.of("--conf", client.conf(), "--id", client.user()));
        arguments.addAll(List.of(command));
        return arguments;
    }
}
