package org.quorate.storage.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.pve.formats.VolumeId;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.Volumes;
import org.quorate.support.RbdImage;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Finds the users of a volume before it is deleted or overwritten. One volume can have many names: on two storages with one path, through a
 * link, as a host path, and with or without its base image. The guard therefore compares files, and also examines the running processes.
 */
final class VolumeGuard {
    private final Volume volume;
    private final Volumes volumes;
    private final Definitions definitions;
    private final Drivers drivers;
    private final StorageConfig storages;
    private final Map<String, Boolean> resolved = new HashMap<>();

    VolumeGuard(Volume volume, Volumes volumes, Definitions definitions, Drivers drivers) throws StorageException {
        this.drivers = drivers;
        this.volume = volume;
        this.volumes = volumes;
        this.definitions = definitions;
        storages = definitions.config();
    }

    /** Implements {@link Volumes#findUser}. */
    Optional<String> findUser(long guest, List<String> kept) throws StorageException, InterruptedException {
        for (var name : kept) {
            if (leadsHere(name, definitions.node(), true)) {
                return Optional.of(
                        "another setting or a snapshot" + (name.equals(volume.id()) ? "" : " (" + name + ")"));
            }
        }
        return firstUser(settings(), (setting, _) -> setting.guest() != guest);
    }

    /**
     * Implements {@link Volumes#requireDisposable}. A guest that is being destroyed gives up all its names. Only the guest's node can answer for
     * its settings, because a reservation on another node does not keep them from changing.
     */
    void requireDisposable() throws StorageException, InterruptedException {
        var settings = settings();
        boolean destroyed = ownerHasLock(settings, "destroyed");
        refuse(firstUser(
                settings,
                (setting, name) -> !isOwner(setting)
                        || !setting.node().equals(definitions.node())
                        || !(destroyed || name.equals(volume.id()))));
        requireClosed();
    }

    /** Throws if any guest or process uses the volume. Catches up with the cluster first, and therefore needs quorum. */
    void requireUnused() throws StorageException, InterruptedException {
        try {
            ClusterTree.await(definitions.tree().sync());
        } catch (TreeException e) {
            throw cannotCheck(e);
        }
        var settings = settings();
        if (ownerHasLock(settings, "migrate")) {
            throw new StorageException("volume " + volume.id() + " belongs to guest "
                    + volume.owner().orElseThrow() + ", which is migrating; wait for the migration");
        }
        refuse(firstUser(settings, (_, _) -> true));
        requireClosed();
    }

    private void requireClosed() throws StorageException, InterruptedException {
        drivers.onPath(volume.path().toString(), () -> {
            var image = RbdImage.of(volume.path());
            if (image.isPresent()) {
                drivers.rbd().requireClosed(volume.id(), image.get());
            } else {
                OpenFiles.requireClosed(volume, false);
            }
            return true;
        });
    }

    /** Returns whether a volume ID on some node means this volume. */
    boolean isNamed(String name, String node) throws StorageException, InterruptedException {
        return leadsHere(name, node, false);
    }

    /** Returns whether another guest has the volume as one of its drives. */
    boolean isAttachedToOther(long guest) throws StorageException, InterruptedException {
        return firstUser(
                        settings(),
                        (setting, _) ->
                                setting.guest() != guest && !setting.key().startsWith("unused"))
                .isPresent();
    }

    boolean isCephImage() {
        return RbdImage.of(volume.path()).isPresent();
    }

    /** Returns the address of a client that has this Ceph image open for writing. */
    Optional<String> cephClient() throws StorageException, InterruptedException {
        var image = RbdImage.of(volume.path()).orElseThrow();
        return drivers.onPath(volume.path().toString(), () -> drivers.rbd().writer(image));
    }

    /** Throws if a process of this machine has the volume open for writing. */
    void requireNoLocalWriter() throws StorageException, InterruptedException {
        drivers.onPath(volume.path().toString(), () -> {
            OpenFiles.requireClosed(volume, true);
            return true;
        });
    }

    private void refuse(Optional<String> user) throws StorageException {
        if (user.isPresent()) {
            throw new StorageException(
                    "volume " + volume.id() + " is used by " + user.get() + "; remove it from the guest first");
        }
    }

    private List<GuestSetting> settings() throws StorageException {
        try {
            return GuestSetting.all(definitions.tree());
        } catch (TreeException e) {
            throw cannotCheck(e);
        }
    }

    private StorageException cannotCheck(Exception e) {
        return new StorageException(
                "cannot check whether a guest uses volume " + volume.id() + ": " + e.getMessage(), e);
    }

    private boolean isOwner(GuestSetting setting) {
        return volume.owner().equals(OptionalLong.of(setting.guest()));
    }

    private boolean ownerHasLock(List<GuestSetting> settings, String lock) {
        return settings.stream()
                .anyMatch(setting -> isOwner(setting)
                        && setting.key().equals("lock")
                        && setting.value().equals(lock));
    }

    private Optional<String> firstUser(List<GuestSetting> settings, BiPredicate<GuestSetting, String> counts)
            throws StorageException, InterruptedException {
        for (var setting : settings) {
            for (var name : setting.names()) {
                if (counts.test(setting, name)
                        && leadsHere(
                                name, setting.isShared() ? definitions.node() : setting.node(), isOwner(setting))) {
                    return Optional.of(setting.label());
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether a name in a configuration on some node means this volume, or something inside it.
     *
     * @param always whether to look even on another storage and under another file name, which for all guests would touch every storage
     */
    private boolean leadsHere(String name, String node, boolean always) throws StorageException, InterruptedException {
        var storage = VolumeId.parse(name).flatMap(id -> storages.find(id.storage()));
        boolean visible = node.equals(definitions.node())
                || volume.shared()
                || storage.filter(StorageDefinition::isShared).isPresent();
        if (!visible || (storage.isEmpty() && !name.startsWith("/"))) {
            return false;
        }
        if (withoutBase(name).equals(withoutBase(volume.id()))
                || name.startsWith(volume.id() + "/") // a linked clone
                || (name + "/").startsWith(volume.path() + "/")) {
            return true;
        }
        boolean sameName = fileName(name).equals(fileName(volume.id()));
        if (storage.isEmpty()) {
            return resolvesHere(name, sameName);
        }
        var own = VolumeId.parse(volume.id()).flatMap(id -> storages.find(id.storage()));
        if (!storage.get().isOn(definitions.node())
                || drivers.of(storage.get().type()).isEmpty()) {
            var place = place(storage.get());
            return sameName && place.isPresent() && place.equals(own.flatMap(VolumeGuard::place));
        }
        return (always || sameName || storage.equals(own))
                && resolvesHere(name, sameName && !(own.isPresent() && areApart(own.get(), storage.get())));
    }

    /** A guest's disks have the same names on all block storages, so a failure of one must not block a deletion on another. */
    private static boolean areApart(StorageDefinition one, StorageDefinition other) {
        var types = Stream.of(one.type(), other.type()).sorted().collect(Collectors.joining(" "));
        return types.matches("lvm(thin)? (lvm|lvmthin|rbd)") && !place(one).equals(place(other));
    }

    /** Returns where the volumes of a storage are, as far as its keys show. */
    private static Optional<String> place(StorageDefinition storage) {
        var keys = storage.section().properties();
        if (storage.type().equals("rbd")) {
            return Optional.of(String.join(
                    "/",
                    keys.getOrDefault("monhost", ""),
                    keys.getOrDefault("pool", "rbd"),
                    keys.getOrDefault("namespace", "")));
        }
        return storage.path().or(() -> Optional.ofNullable(keys.getOrDefault("path", keys.get("vgname"))));
    }

    /** A name that cannot be resolved prevents the deletion only if it is likely to be an alias. */
    private boolean resolvesHere(String name, boolean likely) throws StorageException, InterruptedException {
        var known = resolved.get(name);
        if (known == null) {
            try {
                var other = volumes.find(name).map(Volume::path);
                known = other.isPresent() && drivers.onPath(other.get().toString(), () -> contains(other.get()));
            } catch (StorageException e) {
                if (likely) {
                    throw cannotCheck(e);
                }
                known = false;
            }
            resolved.put(name, known);
        }
        return known;
    }

    private boolean contains(Path other) throws StorageException, InterruptedException {
        var image = RbdImage.of(volume.path());
        var otherImage = RbdImage.of(other);
        if (image.isPresent() && otherImage.isPresent()) {
            return drivers.rbd().isSame(image.get(), otherImage.get());
        }
        try {
            return other.normalize().equals(volume.path().normalize())
                    || Files.isSameFile(other, volume.path())
                    || other.toRealPath().startsWith(volume.path().toRealPath());
        } catch (IOException _) {
            return false; // An inactive logical volume has no file, and only one path.
        }
    }

    static String fileName(String name) {
        return name.substring(Math.max(name.lastIndexOf('/'), name.indexOf(':')) + 1);
    }

    private static String withoutBase(String id) {
        return id.replaceFirst(":(?:[0-9]+/)?base-[^/]+/", ":");
    }
}
