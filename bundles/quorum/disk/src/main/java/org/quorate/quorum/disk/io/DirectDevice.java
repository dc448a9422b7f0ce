package org.quorate.quorum.disk.io;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.quorate.support.Native;

/**
 * A block device or regular file, opened with {@code O_DIRECT} and {@code O_DSYNC}.
 *
 * <p>{@code FileChannel} is unsuitable: an interrupt closes it, and it aligns direct I/O to the block size of the file
 * system that holds the device node, which rules out writing one 512-byte sector.
 */
final class DirectDevice implements BlockDevice {
    private static final int FLAGS = DiskCalls.O_RDWR | DiskCalls.O_DSYNC | DiskCalls.O_CLOEXEC;
    private static final int ALIGNMENT_BYTES = 4096;
    private static final int S_IFMT = 0xF000;
    private static final int S_IFBLK = 0x6000;
    private static final int S_IFREG = 0x8000;

    private final String name;
    private final int descriptor;
    private final int sectorBytes;
    private final long sectors;

    // The last user closes the descriptor, so that a stalled write cannot reach a file that reuses its number.
    private int users = 1;
    private boolean closed;

    private DirectDevice(String name, int descriptor, int sectorBytes, long sectors) {
        this.name = name;
        this.descriptor = descriptor;
        this.sectorBytes = sectorBytes;
        this.sectors = sectors;
    }

    static DirectDevice open(Path path, int fileSectorBytes) throws IOException {
        var name = path.toString();
        boolean block = isBlockDevice(path);
        int descriptor = block ? DiskCalls.open(name, FLAGS | DiskCalls.O_DIRECT) : openFile(name, fileSectorBytes);
        check(descriptor, "cannot open " + name);
        try {
            int sectorBytes = block ? DiskCalls.logicalSectorBytes(descriptor) : fileSectorBytes;
            check(sectorBytes, "cannot read the sector size of " + name);
            if (sectorBytes != 512 && sectorBytes != 4096) {
                throw new IOException(name + " has " + sectorBytes + "-byte sectors; use 512 or 4096");
            }
            long bytes = DiskCalls.sizeBytes(descriptor);
            check(bytes, "cannot read the size of " + name);
            return new DirectDevice(name, descriptor, sectorBytes, bytes / sectorBytes);
        } catch (IOException | RuntimeException failure) {
            DiskCalls.close(descriptor);
            throw failure;
        }
    }

    /** Checks the type first, because opening a character device can have effects: it arms a watchdog, for example. */
    static boolean isBlockDevice(Path path) throws IOException {
        int type;
        try {
            type = (int) Files.getAttribute(path, "unix:mode") & S_IFMT;
        } catch (NoSuchFileException missing) {
            throw new IOException(path + " does not exist; check the path and the connection to the storage", missing);
        }
        if (type != S_IFBLK && type != S_IFREG) {
            throw new IOException(path + " is neither a block device nor a regular file; name the shared disk");
        }
        return type == S_IFBLK;
    }

    /** Uses the page cache only if the file system refuses direct I/O of one sector. Network file systems accept it. */
    private static int openFile(String name, int sectorBytes) {
        int descriptor = DiskCalls.open(name, FLAGS | DiskCalls.O_DIRECT);
        if (descriptor >= 0) {
            try (var arena = Arena.ofConfined()) {
                var probe = arena.allocate(sectorBytes, ALIGNMENT_BYTES);
                if (DiskCalls.read(descriptor, probe, sectorBytes) != -DiskCalls.EINVAL) return descriptor;
            }
            DiskCalls.close(descriptor);
        } else if (descriptor != -DiskCalls.EINVAL) {
            return descriptor;
        }
        return DiskCalls.open(name, FLAGS);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public int sectorBytes() {
        return sectorBytes;
    }

    @Override
    public long sectors() {
        return sectors;
    }

    @Override
    public byte[] read(long firstSector, int count) throws IOException {
        if (count <= 0) throw new IllegalArgumentException("cannot read " + count + " sectors");
        acquire(firstSector, count);
        try (var arena = Arena.ofConfined()) {
            var buffer = arena.allocate((long) count * sectorBytes, ALIGNMENT_BYTES);
            checkTransfer(DiskCalls.read(descriptor, buffer, firstSector * sectorBytes), buffer, "read", firstSector);
            return buffer.toArray(JAVA_BYTE);
        } finally {
            release();
        }
    }

    @Override
    public void write(long firstSector, byte[] data) throws IOException {
        if (data.length == 0 || data.length % sectorBytes != 0) {
            throw new IllegalArgumentException(data.length + " bytes are not whole sectors of " + sectorBytes);
        }
        acquire(firstSector, data.length / sectorBytes);
        try (var arena = Arena.ofConfined()) {
            var buffer = arena.allocate(data.length, ALIGNMENT_BYTES).copyFrom(MemorySegment.ofArray(data));
            checkTransfer(DiskCalls.write(descriptor, buffer, firstSector * sectorBytes), buffer, "write", firstSector);
        } finally {
            release();
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) return;
            closed = true;
        }
        release();
    }

    private synchronized void acquire(long firstSector, int count) throws IOException {
        if (closed) throw new IOException(name + " is closed");
        if (firstSector < 0 || firstSector > sectors - count) {
            throw new IOException("%s has %d sectors, but sector %d is required; use a larger device"
                    .formatted(name, sectors, firstSector + count - 1));
        }
        users++;
    }

    private void release() {
        synchronized (this) {
            if (--users > 0) return;
        }
        DiskCalls.close(descriptor);
    }

    private void checkTransfer(long result, MemorySegment buffer, String verb, long sector) throws IOException {
        if (result == buffer.byteSize()) return;
        var reason = result < 0 ? Native.describe(result) : result + " of " + buffer.byteSize() + " bytes transferred";
        throw new IOException("cannot %s sector %d of %s: %s".formatted(verb, sector, name, reason));
    }

    private static void check(long result, String problem) throws IOException {
        if (result < 0) throw new IOException(problem + ": " + Native.describe(result));
    }
}
