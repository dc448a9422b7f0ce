package org.quorate.spi.guest;

import java.io.Closeable;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/** The disks of a running guest at one point in time, by key. Closing it closes its images. Not thread safe. */
@ConsumerType
public interface DiskSnapshot extends Closeable {
    /** The number of bytes that one bit of {@link #changes} stands for. */
    int BLOCK_BYTES = 64 << 10;

    /** Returns the content of a disk, for reading. */
    DiskImage image(String key);

    /** Returns the text that identifies this state of a disk in a later {@link DiskImages#capture}. */
    String mark(String key);

    /** Returns the blocks that were written since the mark that the caller gave; empty if they are not known. */
    Optional<BitSet> changes(String key) throws IOException;

    /** Returns lines for the task's log, such as whether the guest's file systems were frozen. The default has none. */
    default List<String> notes() {
        return List.of();
    }

    /** Fails unless everything that was read so far shows the point in time of the snapshot. */
    void verify() throws IOException, InterruptedException;
}
