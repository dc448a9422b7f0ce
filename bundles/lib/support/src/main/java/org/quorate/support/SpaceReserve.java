package org.quorate.support;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The space that bulk writes leave free: 256 MiB, or 5% of the storage if that is less. Running guests and the node's database often share the
 * storage, and stall when it is full. An instance follows one writer, and is not thread safe.
 */
public final class SpaceReserve {
    private static final long MIB = 1 << 20;
    private static final long MAX_BYTES = 256 * MIB;

    private final Path path;
    private final FileStore store;
    private final long reserve;

    /** The bytes that may be written before the file system is measured again. */
    private long allowance;

    private SpaceReserve(Path path, FileStore store) throws IOException {
        this.path = path;
        this.store = store;
        reserve = Files.isRegularFile(path) || Files.isDirectory(path) ? bytes(store.getTotalSpace()) : 0;
    }

    /** Follows the file system of an existing file or directory. A block device has no reserve. */
    public static SpaceReserve of(Path path) throws IOException {
        return new SpaceReserve(path, Files.getFileStore(path));
    }

    /** Returns the reserve of a storage with a total size in bytes. */
    public static long bytes(long total) {
        return Math.min(MAX_BYTES, total / 20);
    }

    /** Describes a storage that has reached its reserve. */
    public static String exhausted(String storage, long available, long reserve) {
        return storage + " is almost full: " + available / MIB + " MiB are free, and " + Math.ceilDiv(reserve, MIB)
                + " MiB stay reserved for running guests; free some space, or use another storage";
    }

    /**
     * Throws unless the reserve remains after a write. Call this before each write; it measures the file system once per MiB.
     *
     * @param bytes the size of the write; 0 measures now, for data that another process writes
     */
    public void require(long bytes) throws IOException {
        if (reserve > 0 && (bytes == 0 || bytes > allowance)) {
            long available = store.getUsableSpace();
            if (available - bytes < reserve) {
                throw new IOException(exhausted("the file system of " + path, available, reserve));
            }
            allowance = Math.min(Math.max(MIB, bytes), available - reserve);
        }
        allowance -= bytes;
    }
}
