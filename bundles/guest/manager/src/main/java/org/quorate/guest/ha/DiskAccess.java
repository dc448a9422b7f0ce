package org.quorate.guest.ha;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestDisk;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.pve.formats.StorageDefinition;
import org.quorate.spi.guest.ReplicaGuard.Replica;

/** Decides from the configuration files which nodes reach the disks of a guest whose node has failed. */
record DiskAccess(
        long id, GuestConfig guest, StorageConfig storages, ReplicationConfig replication, List<Replica> replicas) {
    /** HA rather waits for the node with the newest copy than loses this much more. */
    private static final Duration MAX_LAG = Duration.ofHours(1);

    /** Returns why a node cannot reach all disks, or has only outdated copies; empty if it can. */
    Optional<String> obstacle(String node) {
        return unreachable(node).or(() -> replica(node).flatMap(this::outdated));
    }

    /** As {@link #obstacle}, and also objects if the node has reported no copy. HA tries such a node, which may run release 0.2. */
    Optional<String> doubt(String node) {
        return obstacle(node)
                .or(() -> Optional.of("it has not reported a complete copy; see 'pvesr status'")
                        .filter(_ -> needsCopies() && replica(node).isEmpty()));
    }

    /** Lists the nodes with copies, the newest first. */
    List<String> recoveryOrder() {
        return needsCopies() ? replicas.stream().map(Replica::node).toList() : List.of();
    }

    private boolean needsCopies() {
        try {
            return unshared().stream().anyMatch(disk -> !disk.flag("shared", false));
        } catch (FormatException _) {
            return false; // This is an obstacle.
        }
    }

    private Optional<Replica> replica(String node) {
        return replicas.stream().filter(replica -> replica.node().equals(node)).findFirst();
    }

    private Optional<String> outdated(Replica own) {
        return replicas.stream()
                .filter(other -> needsCopies()
                        && !other.diverged()
                        && unreachable(other.node()).isEmpty())
                .findFirst()
                .filter(newest -> newest.time().isAfter(own.time().plus(MAX_LAG)))
                .map(newest -> "its copy is from " + own.time() + ", but node " + newest.node() + " has one from "
                        + newest.time() + "; to give that up, delete its job with 'pvesr delete ID --force'");
    }

    private Optional<String> unreachable(String node) {
        try {
            return disks().stream()
                    .flatMap(disk -> obstacle(disk, node).stream())
                    .findFirst();
        } catch (FormatException e) {
            return Optional.of("its configuration is invalid: " + e.getMessage());
        }
    }

    /** Returns whether every volume is shared, including unused ones and those of pending changes and snapshots. */
    boolean isAllShared() {
        try {
            var disks =
                    new ArrayList<>(GuestDisk.all(guest.type(), guest.current().asText()));
            disks.addAll(GuestDisk.all(guest.type(), guest.pending()));
            for (var snapshot : guest.snapshots().values()) {
                disks.addAll(GuestDisk.all(guest.type(), snapshot.values()));
            }
            return disks.stream()
                    .allMatch(disk -> disk.isEmpty()
                            || disk.flag("shared", false)
                            || storage(disk).filter(StorageDefinition::isShared).isPresent());
        } catch (FormatException _) {
            return false;
        }
    }

    /** Returns the disks of which another node can have only a copy. */
    List<GuestDisk> unshared() throws FormatException {
        return disks().stream()
                .filter(disk -> !disk.isCloudInit()
                        && storage(disk).filter(storage -> !storage.isShared()).isPresent())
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
        if (storage.isShared() || disk.flag("shared", false) || disk.isCloudInit()) {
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
        if (!replicated) {
            return Optional.of(name + " is neither on shared storage nor replicated there by replication.cfg");
        }
        return replica(node)
                .filter(replica -> !replica.volumes().contains(disk.volume()))
                .map(
                        _ -> name
                                + " has not been copied there; let the job run, or give the disk up by removing its line from the guest's file");
    }
}
