package org.quorate.clusterfs.service;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Modes;
import org.quorate.spi.history.PastEntry;
import org.quorate.spi.history.PastTrees;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeEntry.Kind;

/**
 * Shows earlier versions as a read-only directory below the root, while a history provider is registered. The root does not list
 * it, so that recursive copies and searches do not visit every version. Its modes are those of a node without quorum.
 */
final class HistoryDirectory {
    /** pmxcfs has no such name. */
    static final String NAME = ".history";

    /** Earlier versions of these files may contain secrets that have since moved to {@code priv}. */
    private static final Pattern SETTINGS = Pattern.compile("(?s)(nodes/[^/]+/)?quorate/config/.*");

    /** The provider's inodes start here; lower ones belong to other virtual entries. */
    private static final long FIRST_INODE = -1L << 62;

    private @Nullable PastTrees bound;
    private volatile @Nullable PastTrees trees;

    synchronized void bind(PastTrees service) {
        bound = service;
        trees = GuardedPast.of(service);
    }

    synchronized void unbind(PastTrees service) {
        if (bound == service) {
            bound = null;
            trees = null;
        }
    }

    static boolean isPast(long inode) {
        return inode < 0 && inode >= FIRST_INODE;
    }

    boolean isThere() {
        return trees != null;
    }

    /** By a path that begins with the name of the directory. */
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
                : service.entry(inode - FIRST_INODE).map(HistoryDirectory::view);
    }

    Optional<TreeEntry> child(long parent, String name) {
        var service = trees;
        return service == null
                ? Optional.empty()
                : service.child(parent - FIRST_INODE, name).map(HistoryDirectory::view);
    }

    List<TreeEntry> list(long inode) {
        var service = trees;
        return service == null
                ? List.of()
                : service.list(inode - FIRST_INODE).stream()
                        .map(HistoryDirectory::view)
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
                Modes.of(SETTINGS.matcher(entry.path()).matches() ? "priv" : entry.path(), entry.directory(), false));
    }
}
