package org.quorate.clusterfs.fuse;

import java.util.Arrays;
import java.util.List;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeException;

/** An open file. Thread safe. */
final class OpenFile {
    /** When the truncation of an open with O_TRUNC is applied; see {@link Truncations}. */
    enum Replacement {
        NONE,
        AT_WRITE_OR_CLOSE,
        /** A write was refused: closing must not empty what it could not replace. */
        AT_WRITE
    }

    private final TreeEntry entry;
    private final long stamp;
    private volatile byte[] content;
    private volatile Replacement replacement;
    private volatile boolean released;

    /** Creates a file that was opened without a truncation. */
    OpenFile(TreeEntry entry, byte[] content) {
        this(entry, content, Replacement.NONE, 0);
    }

    /**
     * Creates an open file.
     *
     * @param stamp {@link ClusterTree#contentStamp} at the time of the open
     */
    OpenFile(TreeEntry entry, byte[] content, Replacement replacement, long stamp) {
        this.entry = entry;
        this.content = content;
        this.replacement = replacement;
        this.stamp = stamp;
    }

    /** As it was when it was opened. */
    TreeEntry entry() {
        return entry;
    }

    /** Content as it was seen last; what a reader goes on with when the file was removed meanwhile. */
    byte[] content() {
        return content;
    }

    void seen(byte[] latest) {
        content = latest;
    }

    Replacement replacement() {
        return replacement;
    }

    /** Only {@link Truncations} calls this. */
    void replacement(Replacement next) {
        replacement = next;
    }

    void release() {
        released = true;
    }

    boolean isReleased() {
        return released;
    }

    /** Returns whether closing may still have to truncate the file. */
    boolean truncatesAtClose() {
        return replacement == Replacement.AT_WRITE_OR_CLOSE;
    }

    /** Returns whether the truncation is still due: it is pending, and no node has written the file since the open. */
    boolean isEmptied(ClusterTree tree) {
        return truncatesAtClose() && !wasWritten(tree);
    }

    private boolean wasWritten(ClusterTree tree) {
        long inode = entry.inode();
        try {
            return tree.entry(inode)
                            .filter(now -> now.version() != entry.version())
                            .isPresent()
                    && (tree.contentStamp(inode) != stamp || !Arrays.equals(tree.content(inode), content));
        } catch (TreeException removed) {
            return false;
        }
    }

    /** For {@link MountState}. */
    List<?> save() {
        return List.of(entry, content, replacement.name(), stamp);
    }

    /** Release 0.1.0 saves no stamp. */
    static OpenFile restore(List<?> saved) {
        return new OpenFile(
                (TreeEntry) saved.get(0),
                (byte[]) saved.get(1),
                Replacement.valueOf((String) saved.get(2)),
                saved.size() > 3 ? (Long) saved.get(3) : 0);
    }
}
