package org.quorate.quorum.disk.io;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Path;
import org.quorate.support.Native;

/** Inspects a device without opening it for writing, after which udev would rescan it. The calls may block. */
public final class DeviceProbe {
    /** The unit of {@link #read}, a multiple of every supported sector size. */
    public static final int BLOCK_BYTES = 4096;

    private static final int O_EXCL = 0x80;
    private static final int EBUSY = 16;

    private DeviceProbe() {}

    /**
     * Returns whether this machine's kernel has claimed the block device or one of its partitions: for a file system in
     * any mount namespace, for swap, or for another device.
     */
    public static boolean isClaimed(Path path) throws IOException {
        if (!DirectDevice.isBlockDevice(path)) {
            return false;
        }
        int descriptor = DiskCalls.open(path.toString(), O_EXCL | DiskCalls.O_CLOEXEC);
        if (descriptor == -EBUSY) {
            return true;
        }
        DiskCalls.close(opened(descriptor, path));
        return false;
    }

    /** Reads one block. A block device is read past the page cache, which does not show the writes of other nodes. */
    public static byte[] read(Path path, long offset) throws IOException {
        int flags = DiskCalls.O_CLOEXEC | (DirectDevice.isBlockDevice(path) ? DiskCalls.O_DIRECT : 0);
        int descriptor = opened(DiskCalls.open(path.toString(), flags), path);
        try (var arena = Arena.ofConfined()) {
            var buffer = arena.allocate(BLOCK_BYTES, BLOCK_BYTES);
            if (DiskCalls.read(descriptor, buffer, offset) != BLOCK_BYTES) {
                throw new IOException("cannot read " + path + " at offset " + offset);
            }
            return buffer.toArray(JAVA_BYTE);
        } finally {
            DiskCalls.close(descriptor);
        }
    }

    private static int opened(int descriptor, Path path) throws IOException {
        if (descriptor < 0) {
            throw new IOException("cannot open " + path + ": " + Native.describe(descriptor));
        }
        return descriptor;
    }
}
