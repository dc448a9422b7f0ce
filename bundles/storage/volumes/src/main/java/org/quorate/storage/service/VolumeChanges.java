package org.quorate.storage.service;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.pve.formats.VolumeId;
import org.quorate.spi.storage.Allocation;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.claims.Access;
import org.quorate.storage.claims.Claim;
import org.quorate.storage.driver.StorageTools;
import org.quorate.storage.driver.VolumeComparison;
import org.quorate.storage.driver.VolumeCopy;

/**
 * Creates, fills, resizes, renames and deletes volumes. Each change first claims the volume, and only then examines it and its users. It acts for
 * the volume's owner, so it agrees with the claims that this node has for that guest.
 */
record VolumeChanges(NodeStorage node, Definitions definitions, Drivers drivers, Claims claims, StorageTools programs) {
    static final Set<String> DISKS = Set.of("images", "rootdir");

    private static final int SECTOR_BYTES = 512;
    private static final long MAX_BYTES = 1L << 60;
    private static final long MIN_GUEST = 100;
    private static final long MAX_GUEST = 999_999_999;

    Volume allocate(HeldClaim claim, String id, Optional<String> name, Optional<String> format, long bytes)
            throws StorageException, InterruptedException {
        var storage = definitions.enabled(id);
        return node.explained("cannot allocate a volume on storage '" + id + "'", () -> {
            if (claim.guest() < MIN_GUEST || claim.guest() > MAX_GUEST) {
                throw new StorageException("the guest ID must be from " + MIN_GUEST + " to " + MAX_GUEST);
            }
            boolean directory =
                    format.map("subvol"::equals).orElseGet(() -> name.orElse("").endsWith(".subvol"));
            if (bytes < 0 || (bytes == 0 && !directory)) {
                throw new StorageException("the size must be greater than 0");
            }
            NodeStorage.requireContent(storage, "images");
            var request = new Allocation(claim.guest(), name, format, bytes);
            return claim.create(
                    id,
                    storage.shared(),
                    () -> drivers.change(
                            claim,
                            storage,
                            "allocate",
                            bytes,
                            (driver, lock) -> driver.allocate(storage, request, lock)));
        });
    }

    /** The source needs no claim of its own here: a caller that must keep it unchanged has claimed it for its guest. */
    void copy(Volume source, Volume target, long bytesPerSecond, Consumer<String> log)
            throws StorageException, InterruptedException {
        node.explained("cannot copy " + source.id() + " to " + target.id(), () -> {
            try (var claim = claims.begin(Claim.ownerOf(target.id()), "copy")) {
                claim.add(List.of(target.id()), Access.CHANGE, true, log);
                new VolumeCopy(programs, source, target, log).run(bytesPerSecond, spaceOf(target.id()));
                spaceOf(target.id()).check(); // The last measurement may have been before the last write.
                claim.check();
                return true;
            }
        });
    }

    SpaceWatch spaceOf(String volume) throws StorageException {
        var id = VolumeId.parse(volume);
        return new SpaceWatch(
                drivers,
                id.isEmpty()
                        ? Optional.empty()
                        : Optional.of(definitions.enabled(id.get().storage())));
    }

    void compare(Volume source, Volume copy, Consumer<String> log) throws StorageException, InterruptedException {
        node.explained("cannot verify " + copy.id() + " against " + source.id(), () -> {
            new VolumeComparison(programs, source, copy).run();
            log.accept("verified " + copy.id());
            return true;
        });
    }

    Volume resize(String volume, long bytes, boolean inUse) throws StorageException, InterruptedException {
        var id = NodeStorage.parse(volume);
        var storage = definitions.enabled(id.storage());
        try (var claim = claims.begin(Claim.ownerOf(volume), "resize")) {
            claim.add(List.of(volume), Access.CHANGE, !inUse, _ -> {});
            var found = node.require(volume);
            return node.explained("cannot resize volume " + volume, () -> {
                if (!DISKS.contains(found.content()) || bytes > MAX_BYTES) {
                    throw new StorageException("only the disk of a guest can grow, and to at most 1 EiB");
                }
                if (bytes <= found.bytes() || found.format().equals("subvol")) {
                    return found;
                }
                long rounded = Math.ceilDiv(bytes, SECTOR_BYTES) * SECTOR_BYTES;
                long size = drivers.change(
                        claim,
                        storage,
                        "resize",
                        rounded - found.bytes(),
                        (driver, lock) -> driver.resize(storage, id.name(), rounded, inUse, lock));
                return new Volume(
                        found.id(), found.path(), found.format(), found.content(), size, found.owner(), found.shared());
            });
        }
    }

    Volume makeTemplate(String volume) throws StorageException, InterruptedException {
        var id = NodeStorage.parse(volume);
        var storage = definitions.enabled(id.storage());
        var base = new VolumeId(id.storage(), id.name().replaceFirst("(^|/)(?:vm|subvol)-(?=[^/]+$)", "$1base-"));
        if (base.equals(id) || id.owner().isEmpty()) {
            return node.require(volume);
        }
        try (var claim = claims.begin(Claim.ownerOf(volume), "template")) {
            claim.add(List.of(volume, base.toString()), Access.CHANGE, false, _ -> {});
            var found = node.find(volume);
            if (found.isEmpty()) {
                return node.find(base.toString()).orElseThrow(() -> node.missing(volume));
            }
            node.guard(found.get()).requireDisposable();
            boolean renamed = node.explained(
                    "cannot rename volume " + volume,
                    () -> drivers.change(
                            claim,
                            storage,
                            "rename",
                            1,
                            (driver, lock) -> driver.rename(storage, id.name(), base.name(), lock)));
            return renamed ? node.require(base.toString()) : found.get();
        }
    }

    void free(String volume) throws StorageException, InterruptedException {
        var id = deletable(volume);
        try (var claim = claims.begin(Claim.ownerOf(volume), "free")) {
            node.explained("cannot delete volume " + id, () -> {
                claim.add(List.of(volume), Access.DELETE, false, _ -> {});
                return true;
            });
            var found = node.find(volume);
            if (found.isPresent()) {
                node.guard(found.get()).requireDisposable();
                delete(claim, id, found.get());
            }
        }
    }

    /** Acts for no guest, so that every other claim counts. With {@code delete} false, only checks. */
    void freeUnused(String volume, boolean delete) throws StorageException, InterruptedException {
        var id = deletable(volume);
        // This check only refuses early, so that a mistaken command neither waits for a guest's claim nor delays its
        // start.
        node.guard(node.require(volume)).requireUnused();
        try (var claim = claims.begin(Claim.NO_GUEST, "free")) {
            claim.add(List.of(volume), Access.DELETE, false, _ -> {});
            if (delete) {
                var found = node.require(volume);
                node.guard(found).requireUnused();
                delete(claim, id, found);
            }
        }
    }

    private void delete(HeldClaim claim, VolumeId id, Volume volume) throws StorageException, InterruptedException {
        var storage = definitions.enabled(id.storage());
        node.explained(
                "cannot delete volume " + id,
                () -> drivers.change(claim, storage, "free", volume.bytes(), (driver, lock) -> {
                    driver.free(storage, id.name(), lock);
                    return true;
                }));
    }

    private static VolumeId deletable(String volume) throws StorageException {
        if (volume.startsWith("/")) {
            throw new StorageException(volume + " is a host path, not a volume of a storage; delete it on the host");
        }
        return NodeStorage.parse(volume);
    }
}
