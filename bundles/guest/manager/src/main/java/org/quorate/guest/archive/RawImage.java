package org.quorate.guest.archive;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.quorate.spi.guest.DiskImage;
import org.quorate.support.Native;

/** A raw file or block device. A node with only containers has no QEMU to open it. */
final class RawImage implements DiskImage {
    private static final MethodHandle OPEN =
            Native.linkVariadic("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), 2);
    private static final MethodHandle LSEEK =
            Native.linkWithErrno("lseek", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_INT));
    private static final MethodHandle CLOSE = Native.linkWithErrno("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final int O_CLOEXEC = 0x80000;
    private static final int SEEK_DATA = 3;
    private static final int ENXIO = 6;

    private final FileChannel channel;
    private final long size;

    /** Finds the holes of a file, which a channel cannot do. Negative for a block device, which reports none. */
    private int descriptor = -1;

    RawImage(Path path, long size, boolean writable) throws IOException {
        this.size = size;
        channel = FileChannel.open(path, writable ? StandardOpenOption.WRITE : StandardOpenOption.READ);
        if (Files.isRegularFile(path)) {
            descriptor = (int) Native.callRestarting(
                    (arena, errno) -> (int) OPEN.invokeExact(errno, arena.allocateFrom(path.toString()), O_CLOEXEC));
        }
    }

    @Override
    public long size() {
        return size;
    }

    @Override
    public long nextData(long offset) throws IOException {
        if (descriptor < 0) {
            return offset;
        }
        long data = Native.callRestarting((_, errno) -> (long) LSEEK.invokeExact(errno, descriptor, offset, SEEK_DATA));
        // The end of a file that has shrunk is no hole; reading there fails.
        return Math.clamp(data == -ENXIO ? channel.size() : data, offset, size);
    }

    @Override
    public byte[] read(long offset, int length) throws IOException {
        var buffer = ByteBuffer.allocate(length);
        while (buffer.hasRemaining()) {
            if (channel.read(buffer, offset + buffer.position()) < 0) {
                throw new IOException("the volume has shrunk while it was read");
            }
        }
        return buffer.array();
    }

    @Override
    public void write(long offset, byte[] data) throws IOException {
        var buffer = ByteBuffer.wrap(data);
        while (buffer.hasRemaining()) {
            channel.write(buffer, offset + buffer.position());
        }
    }

    @Override
    public void flush() throws IOException {
        channel.force(true);
    }

    @Override
    public void close() throws IOException {
        if (descriptor >= 0) {
            Native.call((_, errno) -> (int) CLOSE.invokeExact(errno, descriptor));
            descriptor = -1;
        }
        channel.close();
    }
}
