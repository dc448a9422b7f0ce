package org.quorate.tree;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One version of a replicated file, as part of a {@link TreeSnapshot}. Immutable. */
public final class TreeFile {
    private final String path;
    private final long inode;
    private final long version;
    private final int mtimeSeconds;
    private final byte[] content;

    /** Creates a file that shares the array, which the caller must never change. */
    public TreeFile(String path, long inode, long version, int mtimeSeconds, byte[] content) {
        this.path = path;
        this.inode = inode;
        this.version = version;
        this.mtimeSeconds = mtimeSeconds;
        this.content = content;
    }

    /** Returns the path, without a leading slash. */
    public String path() {
        return path;
    }

    /** Returns the inode number, which survives renames. */
    public long inode() {
        return inode;
    }

    /** Returns the file system version of the file's last change. */
    public long version() {
        return version;
    }

    /** Returns the modification time in seconds since the epoch, unsigned. */
    public int mtimeSeconds() {
        return mtimeSeconds;
    }

    /** Returns the length of the content in bytes. */
    public int size() {
        return content.length;
    }

    /** Returns a copy of the content. */
    public byte[] content() {
        return content.clone();
    }

    /** Compares the content. Takes constant time for a file that has not been written in between. */
    public boolean hasSameContent(TreeFile other) {
        return Arrays.equals(content, other.content);
    }

    /** Compares the content too, because two partitions can give the same version to different changes. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TreeFile file
                && path.equals(file.path)
                && inode == file.inode
                && version == file.version
                && mtimeSeconds == file.mtimeSeconds
                && hasSameContent(file);
    }

    @Override
    public int hashCode() {
        return Objects.hash(path, inode, version);
    }

    @Override
    public String toString() {
        return path + "@" + version;
    }
}
