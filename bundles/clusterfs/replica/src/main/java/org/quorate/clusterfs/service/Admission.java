package org.quorate.clusterfs.service;

import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;

/**
 * What a sender checks before it asks the group. None of it may be checked at delivery: other members may have other
 * limits, and all must decide alike.
 *
 * @param maxEntries in the tree, the root included
 * @param maxBytes of content in the tree
 * @param maxFileBytes of content in one file; no more than the protocol allows
 */
record Admission(int maxEntries, long maxBytes, int maxFileBytes) {

    static @Nullable Errno path(String path, VirtualEntries virtual) {
        return virtual.covers(path) ? Errno.EACCES : Paths.check(path);
    }

    @Nullable
    Errno newEntry(Tree tree, String path) {
        return tree.entries() >= maxEntries ? Errno.ENOSPC : longerPaths(tree, path.length());
    }

    /** Of a change that adds so many characters to the paths. A tree with too many could not be read again. */
    static @Nullable Errno longerPaths(Tree tree, int growth) {
        return growth > 0 && tree.pathCharacters() + growth > Tree.MAX_PATH_CHARACTERS ? Errno.ENOSPC : null;
    }

    /** Of content that ends at a place in a file. */
    @Nullable
    Errno content(Tree tree, String path, long offset, long end) {
        if (offset < 0 || end < offset) {
            return Errno.EINVAL;
        }
        if (end > maxFileBytes) {
            return Errno.EFBIG;
        }
        var file = tree.find(path);
        long growth = Math.max(0, end - (file == null ? 0 : file.size()));
        return growth > 0 && tree.bytes() + growth > maxBytes ? Errno.ENOSPC : null;
    }

    /** Refuses the renames of directories that pmxcfs and release 0.1.0 would apply differently. */
    static @Nullable Errno movedDirectory(Tree tree, String from, String to) {
        var source = tree.find(from);
        if (source == null || !source.isDirectory() || from.equals(to)) {
            return null;
        }
        if (Paths.isBelowLocks(source.path())) {
            return Errno.EACCES;
        }
        return tree.hasChildren(source.inode()) && tree.find(to) != null ? Errno.ENOTEMPTY : null;
    }

    /** What the kernel decides before it renames. */
    static @Nullable Errno kinds(Tree tree, String from, String to) {
        var source = tree.find(from);
        var target = tree.find(to);
        if (source == null || target == null || source == target || source.isDirectory() == target.isDirectory()) {
            return null;
        }
        return target.isDirectory() ? Errno.EISDIR : Errno.ENOTDIR;
    }
}
