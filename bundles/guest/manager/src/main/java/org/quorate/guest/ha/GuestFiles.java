package org.quorate.guest.ha;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.pve.formats.GuestConfig;
import org.quorate.pve.formats.GuestType;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.spi.guest.ReplicaGuard;
import org.quorate.storage.StorageException;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeException;

/** Reads what the cluster file system says about the guests of one type. */
record GuestFiles(GuestType type, ClusterTree tree) {
    private static final Pattern FILE = Pattern.compile("([1-9][0-9]{0,8})\\.conf");
    private static final int ATTEMPTS = 5;

    /** Returns the node of each guest by its VMID. Reads again if a file changed meanwhile, because a rename could hide a guest. */
    Map<String, String> locations() {
        var locations = new HashMap<String, String>();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            long version = tree.status().version();
            for (var node : list("nodes")) {
                var path = type.path(node.name(), 0);
                for (var file : list(path.substring(0, path.lastIndexOf('/')))) {
                    var name = FILE.matcher(file.name());
                    if (name.matches()) {
                        locations.put(name.group(1), node.name());
                    }
                }
            }
            if (tree.status().version() == version) {
                break;
            }
        }
        return locations;
    }

    private List<TreeEntry> list(String path) {
        try {
            return tree.list(tree.entry(path).inode());
        } catch (TreeException _) {
            return List.of(); // the node has no guests of this type
        }
    }

    /** Returns the disks of a guest; empty if it does not exist. */
    Optional<DiskAccess> disks(long id, Optional<ReplicaGuard> guard) throws TreeException, StorageException {
        var node = locations().get(Long.toString(id));
        return node == null ? Optional.empty() : Optional.of(disks(id, node, guard));
    }

    /** Returns the disks of a guest whose node is known. */
    DiskAccess disks(long id, String node, Optional<ReplicaGuard> guard) throws TreeException, StorageException {
        var path = type.path(node, id);
        return new DiskAccess(
                id,
                GuestConfig.parse(path, type, tree.content(path)),
                StorageConfig.parse(tree.contentOrEmpty(StorageConfig.FILE)),
                ReplicationConfig.parse(tree.contentOrEmpty(ReplicationConfig.FILE)),
                guard.isPresent() ? guard.get().replicas(id) : List.of());
    }
}
