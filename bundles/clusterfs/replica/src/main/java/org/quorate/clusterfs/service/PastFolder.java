package org.quorate.clusterfs.service;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Modes;
import org.quorate.spi.history.PastEntry;
import org.quorate.spi.history.PastTrees;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeEntry.Kind;

/**
 * Trees of the past as a folder of the root, while there is somebody who keeps them. The root does not list it: whoever
 * walks the tree to copy or search it would get each version of everything. Nothing in it can be written, and its modes are
 * those that the tree has without quorum.
 */
final class PastFolder {
    /** pmxcfs has no such name. */
    static final String NAME = ".history";

    /** Below it are the inodes of other virtual entries; the provider's own are counted from here. */
    private static final long FIRST_INODE = -1L << 62;

    private volatile @Nullable PastTrees trees;

    void bind(PastTrees service) {
        trees = service;
    }

    void unbind(PastTrees service) {
        trees = trees == service ? null : trees;
    }

    static boolean isPast(long inode) {
        return inode < 0 && inode >= FIRST_INODE;
    }

    boolean isThere() {
        return trees != null;
    }

    /** By a path that begins with the name of the folder. */
    Optional<TreeEntry> entry(String path) {
        var entry = entry(FIRST_INODE);
        for (int slash = path.indexOf('/'); slash > 0 && entry.isPresent(); ) {
            int next = path.indexOf('/', slash + 1);
            entry = child(entry.get().inode(), path.substring(slash + 1, next < 0 ? path.length() : next));
            slash = next;
        }
        return entry;
    }

    Optional<TreeEntry> entry(long inode) {
        var service = trees;
        if (service == null) {
            return Optional.empty();
        }
        return inode == FIRST_INODE
                ? Optional.of(new TreeEntry(inode, 0, NAME, Kind.DIRECTORY, 0, 0, 0, Modes.of("", true, false)))
                : service.entry(inode - FIRST_INODE).map(PastFolder::view);
    }

    Optional<TreeEntry> child(long parent, String name) {
        var service = trees;
        return service == null
                ? Optional.empty()
                : service.child(parent - FIRST_INODE, name).map(PastFolder::view);
    }

    List<TreeEntry> list(long inode) {
        var service = trees;
        return service == null
                ? List.of()
                : service.list(inode - FIRST_INODE).stream()
                        .map(PastFolder::view)
                        .toList();
    }

    Optional<byte[]> content(long inode) {
        var service = trees;
        return service == null ? Optional.empty() : service.content(inode - FIRST_INODE);
    }

    Optional<String> path(long inode) {
        var service = trees;
        if (service == null || inode == FIRST_INODE) {
            return Optional.of(NAME);
        }
        return service.entry(inode - FIRST_INODE)
                .map(entry -> NAME + "/" + entry.tree() + (entry.path().isEmpty() ? "" : "/" + entry.path()));
    }

    private static TreeEntry view(PastEntry entry) {
        return new TreeEntry(
                FIRST_INODE + entry.inode(),
                FIRST_INODE + entry.parent(),
                entry.name(),
                entry.directory() ? Kind.DIRECTORY : Kind.FILE,
                entry.size(),
                entry.version(),
                entry.mtimeSeconds(),
                Modes.of(entry.path(), entry.directory(), false));
    }
}
