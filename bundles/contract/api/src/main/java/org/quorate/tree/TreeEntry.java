package org.quorate.tree;

/**
 * The attributes of a file, directory or link.
 *
 * @param inode survives renames; 0 is the root. Entries that exist only on this node have the top bit set.
 * @param parent the inode of its directory; the root is its own parent
 * @param name the last path component; empty for the root
 * @param kind the type of the entry
 * @param size the content length in bytes; 0 for a directory
 * @param version the file system version of its last change
 * @param mtimeSeconds the modification time in seconds since the epoch, unsigned
 * @param mode the permission bits, which depend on the path and on quorum
 */
public record TreeEntry(
        long inode, long parent, String name, Kind kind, int size, long version, int mtimeSeconds, int mode) {

    /** The type of an entry. */
    public enum Kind {
        /** A directory. */
        DIRECTORY,
        /** A regular file. */
        FILE,
        /** A symbolic link, whose content is its target. */
        LINK
    }
}
