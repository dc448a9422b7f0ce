package org.quorate.spi.guest;

import java.io.Closeable;
import java.io.IOException;
import org.osgi.annotation.versioning.ConsumerType;

/** The content of a disk as a guest sees it, whatever the format of its volume. Offsets and lengths are in bytes. Not thread safe. */
@ConsumerType
public interface DiskImage extends Closeable {
    /** Returns the size of the disk. */
    long size();

    /** Reads a range of at most 4 MiB. */
    byte[] read(long offset, int length) throws IOException;

    /**
     * Skips a hole without reading it. The default knows no holes.
     *
     * @return the first offset from {@code offset} on that may hold data, or the size if only zeros follow
     */
    default long nextData(long offset) throws IOException {
        return offset;
    }

    /** Writes at most 4 MiB. Data that consists of zeros may become a hole. */
    void write(long offset, byte[] data) throws IOException;

    /** Reserves storage for a range of at most 4 MiB, and leaves its content as it is. The default does nothing. */
    default void allocate(long offset, int length) throws IOException {}

    /** Returns when all writes are durable. */
    void flush() throws IOException;
}
