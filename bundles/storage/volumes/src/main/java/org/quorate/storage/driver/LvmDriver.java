package org.quorate.storage.driver;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.quorate.spi.storage.Allocation;
import org.quorate.spi.storage.StorageLock;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.Volume;
import org.quorate.storage.driver.VolumeGroup.LogicalVolume;

/**
 * Keeps volumes in an LVM volume group, which all nodes may share. Every change of the group's metadata holds the storage's lock, and a
 * volume is active only on the nodes that use it.
 */
public final class LvmDriver extends LogicalVolumes {
    /** Marks a volume that may still contain the data of a deleted one. The name of the node that zeroes it follows. */
    private static final String NOT_ZEROED = "quorate-zeroing-on-";

    private final String zeroingTag;

    /** Creates the driver of a node. */
    public LvmDriver(StorageTools programs, String node) {
        super(programs);
        zeroingTag = NOT_ZEROED + node;
    }

    @Override
    public Optional<StorageUsage> usage(StorageSettings storage) throws StorageException, InterruptedException {
        return Optional.of(group(storage).usage());
    }

    @Override
    public Volume allocate(StorageSettings storage, Allocation request, StorageLock lock)
            throws StorageException, InterruptedException {
        var group = group(storage);
        String name;
        try (var held = lock.acquire()) {
            name = DiskNames.choose(request, group.names());
            held.check();
            group.create(name, request.bytes(), List.of(OWNER_TAG + request.guest(), zeroingTag));
        }
        try {
            group.activate(name);
            group.zero(name);
            group.deactivate(name);
            try (var held = lock.acquire()) {
                held.check();
                group.change(name, "--deltag=" + zeroingTag);
            }
            return describe(storage, group, require(storage, name));
        } catch (StorageException | InterruptedException e) {
            try {
                remove(group, name, lock);
            } catch (StorageException cleanup) {
                throw new StorageException(
                        "the incomplete volume " + name + " remains; delete it with pvesm free. Zeroing: "
                                + Objects.requireNonNullElse(e.getMessage(), "interrupted") + ". Removal: "
                                + cleanup.getMessage(),
                        e);
            }
            throw e;
        }
    }

    @Override
    public void activate(StorageSettings storage, String name) throws StorageException, InterruptedException {
        var group = group(storage);
        if (require(storage, name).tags().stream().anyMatch(tag -> tag.startsWith(NOT_ZEROED))) {
            throw new StorageException(
                    "the allocation of volume " + name + " has not finished; wait for it, or delete the volume");
        }
        group.activate(name);
    }

    @Override
    public void free(StorageSettings storage, String name, StorageLock lock)
            throws StorageException, InterruptedException {
        var group = group(storage);
        var volume = lookUp(storage, name);
        if (volume.isEmpty()) {
            return;
        }
        if (volume.get().isOpen()) {
            throw new StorageException(
                    "volume " + name + " is open on this node; stop the guest or process that uses it");
        }
        for (var tag : volume.get().tags()) {
            if (tag.startsWith(NOT_ZEROED)
                    && !tag.equals(zeroingTag)) { // that node would overwrite the next user of the extents
                throw new StorageException(
                        "node " + tag.substring(NOT_ZEROED.length()) + " may still be zeroing volume " + name
                                + "; delete it on that node, or if that node is off, run: lvchange --deltag " + tag
                                + " " + group.name() + "/" + name);
            }
        }
        if (Keys.flag(storage, "saferemove", false)) {
            try (var held =
                    lock.acquire()) { // no data is destroyed without quorum, and no guest starts on a partly zeroed
                // volume
                held.check();
                group.change(name, "--addtag=" + zeroingTag);
            }
            group.activate(name);
            group.zero(name);
        }
        remove(group, name, lock);
    }

    /**
     * Allocates a zeroed volume, and then hands its extents over. Zeroing after {@code lvextend} would show the guest the data of deleted
     * volumes if the node crashed in between.
     */
    @Override
    void grow(StorageSettings storage, LogicalVolume volume, long bytes, StorageLock lock)
            throws StorageException, InterruptedException {
        var group = group(storage);
        long guest = describe(storage, group, volume).owner().orElseThrow();
        var spare = "vm-" + guest + "-resize-" + UUID.randomUUID().toString().substring(0, 8);
        allocate(storage, new Allocation(guest, Optional.of(spare), Optional.empty(), bytes - volume.bytes()), lock);
        try (var held = lock.acquire()) {
            var extents = group.extents(spare);
            held.check();
            group.release(spare);
            held.check();
            group.extend(volume.name(), bytes, extents);
        } catch (StorageException e) {
            throw new StorageException(e.getMessage() + "; if the volume " + spare + " remains, delete it", e);
        }
    }

    @Override
    List<LogicalVolume> members(StorageSettings storage) throws StorageException, InterruptedException {
        boolean taggedOnly = Keys.flag(storage, "tagged_only", false);
        return group(storage).volumes().stream()
                .filter(volume -> !volume.isThin())
                .filter(volume -> !taggedOnly || volume.tags().stream().anyMatch(tag -> tag.startsWith(OWNER_TAG)))
                .toList();
    }
}
