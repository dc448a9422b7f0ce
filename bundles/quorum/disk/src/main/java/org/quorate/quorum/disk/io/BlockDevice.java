package org.quorate.quorum.disk.io;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A device that several nodes read and write in whole sectors.
 *
 * <p>All methods are thread-safe. Reads and writes block for as long as the storage does, which may be indefinitely.
 * An interrupt neither ends them nor closes the device, so a caller with a deadline needs a separate platform thread.
 */
public interface BlockDevice extends Closeable {
    /** Opens devices. Tests supply their own. */
    @FunctionalInterface
    interface Opener {
        /** Opens an existing device for reading and writing. */
        BlockDevice open(Path path) throws IOException;
    }

    /** Opens a block device with its logical sector size, or an existing regular file with 512-byte sectors. */
    static BlockDevice open(Path path) throws IOException {
        return open(path, 512);
    }

    /** Opens a block device with its logical sector size, or an existing regular file with the given sector size. */
    static BlockDevice open(Path path, int fileSectorBytes) throws IOException {
        return DirectDevice.open(path, fileSectorBytes);
    }

    /** Returns the name for messages, normally the path. */
    String name();

    /** Returns the size of a sector in bytes. */
    int sectorBytes();

    /** Returns the number of whole sectors that the device had when it was opened. */
    long sectors();

    /** Reads {@code count} sectors from the storage, not from a cache of this node. */
    byte[] read(long firstSector, int count) throws IOException;

    /**
     * Writes whole sectors and returns once the storage has acknowledged them. Only the write of a single sector is
     * atomic. A write that failed may have taken effect, or may still take effect.
     *
     * @throws IllegalArgumentException if the length is not a positive multiple of the sector size
     */
    void write(long firstSector, byte[] data) throws IOException;

    /** Closes the device without waiting for reads and writes in progress. */
    @Override
    void close();
}
