package org.quorate.spi.store;

/**
 * One row, with the columns of the pmxcfs table {@code tree}.
 *
 * @param inode inode number; row 0, named {@code __version__}, holds the version, writer and time of the root
 * @param parent inode of the parent directory
 * @param version file system version at which the entry last changed
 * @param writer unsigned ID of the node that changed the entry
 * @param mtimeSeconds modification time, in unsigned seconds since the epoch
 * @param type 4 for a directory, 8 for a file
 * @param name one path component
 * @param data content of a file; empty for a directory; in row 0, a checksum of all rows, or empty. Must not be
 *     modified.
 */
public record StoredEntry(
        long inode, long parent, long version, int writer, int mtimeSeconds, int type, String name, byte[] data) {

    /** Type of a directory. */
    public static final int DIRECTORY = 4;

    /** Type of a file. */
    public static final int FILE = 8;

    /** Name of the row with inode 0. */
    public static final String VERSION_ROW = "__version__";
}
