package org.quorate.spi.history;

/**
 * An entry of a tree of the past.
 *
 * @param parent inode of its folder
 * @param tree name of its tree; the last component of the path of a tree's root
 * @param path in that tree; empty for its root
 * @param directory whether it is a directory
 * @param size of the content in bytes
 * @param version of the tree when it last changed
 * @param mtimeSeconds since the epoch, unsigned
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

    /** The last component of its path. */
    public String name() {
        return path.isEmpty() ? tree : path.substring(path.lastIndexOf('/') + 1);
    }
}
