package org.quorate.guest.ha;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.view.ClusterView;
import org.quorate.spi.guest.ReplicaGuard;
import org.quorate.storage.StorageException;
import org.quorate.tree.ClusterTree;

/** Reads what the cluster file system says about the guests of one type. */
record GuestFiles(GuestType type, ClusterTree tree) {
    /** Returns the node of each guest by its VMID. */
    Map<String, String> locations() {
        return ClusterView.of(tree).guests().locations(type);
    }

    /** Returns the disks of a guest; empty if it does not exist. */
    Optional<DiskAccess> disks(long id, Optional<ReplicaGuard> guard) throws StorageException {
        var view = ClusterView.of(tree);
        var guest = view.guests().find(id).filter(file -> file.type() == type);
        if (guest.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new DiskAccess(
                id,
                guest.get().config(),
                view.storages(),
                view.replication(),
                guard.isPresent() ? guard.get().replicas(id) : List.of()));
    }
}
