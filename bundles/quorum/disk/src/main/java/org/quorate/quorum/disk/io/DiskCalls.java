package org.quorate.quorum.disk.io;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import org.quorate.support.Native;

/** The system calls for direct I/O on 64-bit Linux. Each returns its result, or the negated errno. */
final class DiskCalls {
    private static final String ARCH = System.getProperty("os.arch", "");
    private static final boolean POWER = ARCH.startsWith("ppc");

    static final int O_RDWR = 2;
    static final int O_DSYNC = 0x1000;
    static final int O_CLOEXEC = 0x80000;
    static final int O_DIRECT = POWER ? 0x20000 : ARCH.equals("aarch64") ? 0x10000 : 0x4000;
    static final int EINVAL = 22;

    private static final int SEEK_END = 2;
    private static final long BLKSSZGET = POWER ? 0x20001268 : 0x1268;

    private static final FunctionDescriptor TRANSFER =
            FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_LONG);

    private static final MethodHandle OPEN =
            Native.linkVariadic("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), 2);
    private static final MethodHandle CLOSE = Native.linkWithErrno("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final MethodHandle PREAD = Native.linkWithErrno("pread", TRANSFER);
    private static final MethodHandle PWRITE = Native.linkWithErrno("pwrite", TRANSFER);
    private static final MethodHandle LSEEK =
            Native.linkWithErrno("lseek", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_INT));
    private static final MethodHandle IOCTL =
            Native.linkVariadic("ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS), 2);

    private DiskCalls() {}

    static int open(String path, int flags) {
        return (int)
                Native.callRestarting((arena, errno) -> (int) OPEN.invokeExact(errno, arena.allocateFrom(path), flags));
    }

    static void close(int descriptor) {
        // Linux releases the descriptor even if close fails, and all writes were synchronous.
        Native.call((_, errno) -> (int) CLOSE.invokeExact(errno, descriptor));
    }

    static long read(int descriptor, MemorySegment into, long offset) {
        return Native.callRestarting(
                (_, errno) -> (long) PREAD.invokeExact(errno, descriptor, into, into.byteSize(), offset));
    }

    static long write(int descriptor, MemorySegment from, long offset) {
        return Native.callRestarting(
                (_, errno) -> (long) PWRITE.invokeExact(errno, descriptor, from, from.byteSize(), offset));
    }

    static long sizeBytes(int descriptor) {
        return Native.callRestarting((_, errno) -> (long) LSEEK.invokeExact(errno, descriptor, 0L, SEEK_END));
    }

    static int logicalSectorBytes(int descriptor) {
        return (int) Native.callRestarting((arena, errno) -> {
            var size = arena.allocate(JAVA_INT);
            return (int) IOCTL.invokeExact(errno, descriptor, BLKSSZGET, size) < 0 ? -1 : size.get(JAVA_INT, 0);
        });
    }
}
