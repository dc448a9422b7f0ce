package org.quorate.clusterfs.fuse;

import java.util.Optional;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeException;

/** Keeps the content that was read last, so that reading a file in parts does not copy the whole file for each part. Thread safe. */
final class LastCopy {
    private volatile Copy last = new Copy(Optional.empty(), new byte[0]);

    private static final class Copy {
        /** As it was just before the content was copied. */
        final Optional<TreeEntry> entry;

        final byte[] content;

        Copy(Optional<TreeEntry> entry, byte[] content) {
            this.entry = entry;
            this.content = content;
        }
    }

    /** Returns the current content. The caller must not change the array. */
    byte[] content(ClusterTree tree, long inode) throws TreeException {
        var entry = tree.entry(inode);
        var copy = last;
        if (entry.isEmpty() || !entry.equals(copy.entry)) {
            copy = new Copy(entry, tree.content(inode));
            last = copy;
        }
        return copy.content;
    }
}
