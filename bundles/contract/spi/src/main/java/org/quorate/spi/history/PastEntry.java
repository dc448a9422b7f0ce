package org.quorate.spi.history;

/**
 * An entry in a past version of the cluster file system.
 *
 * @param parent inode of the parent directory
 * @param tree name of the version; the last path component of that version's root
 * @param path path within that version; empty for its root
 * @param directory whether the entry is a directory
 * @param size content size in bytes
 * @param version file system version at which the entry last changed
 * @param mtimeSeconds modification time, in unsigned seconds since the epoch
 */
public record PastEntry(
        long inode,
        long parent,
        String tree,
        String path,
        boolean directory,
        int size,
        long version,
        int mtimeSeconds) {

    /** Returns the last component of the path. */
    public String name() {
        return path.isEmpty() ? tree : path.substring(path.lastIndexOf('/') + 1);
    }
}
