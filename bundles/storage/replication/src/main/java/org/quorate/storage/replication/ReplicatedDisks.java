package org.quorate.storage.replication;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.GuestType;
import org.quorate.storage.StorageException;
import org.quorate.storage.Volume;
import org.quorate.storage.Volumes;

/** Selects the disks that a job copies. */
final class ReplicatedDisks {
    private static final long TPM_BYTES = 4 << 20;

    /** An active volume, and the first setting that names it. */
    record Disk(GuestDisk setting, Volume volume) {}

    private ReplicatedDisks() {}

    static List<GuestDisk> all(Map<String, String> settings) throws StorageException {
        try {
            return GuestDisk.all(GuestType.QEMU, settings);
        } catch (FormatException e) {
            throw new StorageException("the guest's configuration is invalid: " + e.getMessage(), e);
        }
    }

    /** Activates the VM's volumes on unshared storage, except those that are excluded. */
    static List<Disk> activate(long guest, Map<String, String> settings, Volumes volumes)
            throws StorageException, InterruptedException {
        var disks = new LinkedHashMap<String, Disk>();
        var attachedFirst = all(settings).stream()
                .sorted(Comparator.comparing(GuestDisk::isUnused))
                .toList();
        for (var disk : attachedFirst) {
            if (disk.isEmpty()
                    || disk.isCdrom()
                    || disk.isCloudInit()
                    || disk.flag("shared", false)
                    || !disk.flag("replicate", true)) {
                continue;
            }
            var volume = volumes.find(disk.volume());
            boolean owned = !disk.isHostPath()
                    && volume.isPresent()
                    && volume.get().owner().equals(OptionalLong.of(guest));
            if (volume.filter(Volume::shared).isPresent() || (disk.isUnused() && !owned)) {
                continue;
            }
            if (!owned) {
                throw new StorageException(disk.key() + " (" + disk.volume() + ") "
                        + (volume.isEmpty() ? "does not exist" : "is not a volume of this guest")
                        + "; remove it, or set replicate=0 on it");
            }
            disks.putIfAbsent(disk.volume(), new Disk(disk, withStableSize(disk, volumes.activate(disk.volume()))));
        }
        if (disks.isEmpty()) {
            throw new StorageException("VM " + guest + " has no disk to replicate on unshared storage; delete the job");
        }
        return List.copyOf(disks.values());
    }

    /** swtpm resizes its file, but the replica keeps the size of a new volume. */
    private static Volume withStableSize(GuestDisk disk, Volume volume) {
        long bytes = Math.max(volume.bytes(), disk.key().equals("tpmstate0") ? TPM_BYTES : 0);
        return new Volume(
                volume.id(), volume.path(), volume.format(), volume.content(), bytes, volume.owner(), volume.shared());
    }
}
