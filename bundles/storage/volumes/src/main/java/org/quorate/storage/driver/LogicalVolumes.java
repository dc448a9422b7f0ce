package org.quorate.storage.driver;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.quorate.pve.formats.VolumeId;
import org.quorate.spi.storage.StorageDriver;
import org.quorate.spi.storage.StorageLock;
import org.quorate.spi.storage.StorageSettings;
import org.quorate.storage.ListedVolume;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.driver.VolumeGroup.LogicalVolume;

/** The operations that are the same for thick and thin logical volumes. A volume is active only while a node uses it. */
abstract class LogicalVolumes implements StorageDriver {
    static final String OWNER_TAG = "pve-vm-";

    private final StorageTools programs;

    LogicalVolumes(StorageTools programs) {
        this.programs = programs;
    }

    /** Returns the volumes of the group that belong to a storage, whatever their names. */
    abstract List<LogicalVolume> members(StorageSettings storage) throws StorageException, InterruptedException;

    /** Grows a raw volume by space that reads as zeros. */
    abstract void grow(StorageSettings storage, LogicalVolume volume, long bytes, StorageLock lock)
            throws StorageException, InterruptedException;

    final VolumeGroup group(StorageSettings storage) throws StorageException {
        return VolumeGroup.of(storage, programs);
    }

    /** Lists the volumes of guests. The group can also hold others, such as the host's root file system. */
    @Override
    public List<ListedVolume> list(StorageSettings storage) throws StorageException, InterruptedException {
        var group = group(storage);
        return members(storage).stream()
                .filter(volume -> DiskNames.BLOCK.matcher(volume.name()).matches())
                .map(volume -> new ListedVolume(describe(storage, group, volume), volume.created()))
                .toList();
    }

    @Override
    public Optional<Volume> find(StorageSettings storage, String name) throws StorageException, InterruptedException {
        return StorageDriver.super.find(storage, DiskNames.valid(name));
    }

    @Override
    public void deactivate(StorageSettings storage, String name) throws StorageException, InterruptedException {
        group(storage).deactivate(DiskNames.valid(name));
    }

    @Override
    public long resize(StorageSettings storage, String name, long bytes, boolean inUse, StorageLock lock)
            throws StorageException, InterruptedException {
        if (isQcow2(name)) {
            throw new StorageException("a qcow2 image on LVM cannot grow; move the disk to the format raw");
        }
        grow(storage, require(storage, name), bytes, lock);
        return require(storage, name).bytes();
    }

    @Override
    public boolean rename(StorageSettings storage, String name, String newName, StorageLock lock)
            throws StorageException, InterruptedException {
        try (var held = lock.acquire()) {
            held.check();
            group(storage).rename(DiskNames.valid(name), DiskNames.valid(newName));
            return true;
        }
    }

    final Optional<LogicalVolume> lookUp(StorageSettings storage, String name)
            throws StorageException, InterruptedException {
        DiskNames.valid(name);
        return members(storage).stream()
                .filter(volume -> volume.name().equals(name))
                .findFirst();
    }

    final LogicalVolume require(StorageSettings storage, String name) throws StorageException, InterruptedException {
        return lookUp(storage, name).orElseThrow(() -> Failures.missing(name));
    }

    static void remove(VolumeGroup group, String name, StorageLock lock) throws StorageException, InterruptedException {
        group.deactivate(name);
        try (var held = lock.acquire()) {
            held.check();
            group.remove(name);
        }
    }

    /** Proxmox VE creates such volumes with {@code snapshot-as-volume-chain}. */
    private static boolean isQcow2(String name) {
        return name.endsWith(".qcow2");
    }

    static Volume describe(StorageSettings storage, VolumeGroup group, LogicalVolume volume) {
        var id = new VolumeId(storage.id(), volume.name());
        return new Volume(
                id.toString(),
                group.device(volume.name()),
                isQcow2(volume.name()) ? "qcow2" : "raw",
                StorageDirectory.IMAGES,
                volume.bytes(),
                OptionalLong.of(id.owner().orElseThrow()),
                storage.shared());
    }
}
