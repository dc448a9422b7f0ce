package org.quorate.storage.replication;

import java.io.IOException;
import org.quorate.pve.formats.GuestType;
import org.quorate.storage.StorageException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Finds the records of guests that have been destroyed. */
record Orphans(Site site) {
    void forget() throws IOException, TreeException, StorageException, InterruptedException {
        for (long guest : Ledger.guests(site.store().state())) {
            if (site.tree().status().quorate() && !exists(guest)) {
                ClusterTree.await(site.tree().sync());
                if (!exists(guest)) {
                    site.store().forget(guest);
                }
            }
        }
    }

    private boolean exists(long guest) throws TreeException {
        var tree = site.tree();
        return tree.list(tree.entry("nodes").inode()).stream()
                .anyMatch(node -> tree.has(GuestType.QEMU.path(node.name(), guest)));
    }
}
