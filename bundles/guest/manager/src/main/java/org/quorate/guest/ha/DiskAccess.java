package org.quorate.guest.ha;

import java.util.List;
import java.util.Optional;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;

/** Decides from the configuration files which nodes reach the disks of a guest whose node has failed. */
record DiskAccess(long id, GuestConfig guest, StorageConfig storages, ReplicationConfig replication) {
    /** Returns why a node cannot reach all disks; empty if it can. */
    Optional<String> obstacle(String node) {
        try {
            return disks().stream()
                    .flatMap(disk -> obstacle(disk, node).stream())
                    .findFirst();
        } catch (FormatException e) {
            return Optional.of("its configuration is invalid: " + e.getMessage());
        }
    }

    /** Returns the disks of which another node can have only a copy. */
    List<GuestDisk> unshared() throws FormatException {
        return disks().stream()
                .filter(disk ->
                        storage(disk).filter(storage -> !storage.isShared()).isPresent())
                .toList();
    }

    private List<GuestDisk> disks() throws FormatException {
        return GuestDisk.all(guest.type(), guest.current().asText()).stream()
                .filter(disk -> !disk.isUnused() && !disk.isEmpty())
                .toList();
    }

    private Optional<StorageDefinition> storage(GuestDisk disk) {
        return disk.volumeId().flatMap(volume -> storages.find(volume.storage()));
    }

    private Optional<String> obstacle(GuestDisk disk, String node) {
        var name = disk.key() + " (" + disk.volume() + ")";
        if (disk.volumeId().isEmpty()) {
            return Optional.of(name + " belongs to the host; set shared=1 on it if every node has the same data")
                    .filter(_ -> !disk.flag("shared", false));
        }
        var storage = storage(disk).orElse(null);
        if (storage == null || !storage.isOn(node)) {
            return Optional.of("the storage of " + name + " is not available there");
        }
        if (storage.isShared() || disk.flag("shared", false)) {
            return Optional.empty();
        }
        if (disk.isCdrom()) {
            return Optional.of(name + " is not on shared storage; eject the medium");
        }
        boolean replicated = disk.flag("replicate", true)
                && replication
                        .find(id, node)
                        .filter(job -> !job.values().containsKey("remove_job"))
                        .isPresent();
        return replicated
                ? Optional.empty()
                : Optional.of(name + " is neither on shared storage nor replicated there by replication.cfg");
    }
}
