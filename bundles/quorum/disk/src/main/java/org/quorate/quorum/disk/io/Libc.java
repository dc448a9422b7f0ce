package org.quorate.quorum.disk.io;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;

/** The system calls for direct I/O on 64-bit Linux. Each returns its result, or the negated errno. */
final class Libc {
    private static final String ARCH = System.getProperty("os.arch", "");
    private static final boolean POWER = ARCH.startsWith("ppc");

    static final int O_RDWR = 2;
    static final int O_DSYNC = 0x1000;
    static final int O_CLOEXEC = 0x80000;
    static final int O_DIRECT = POWER ? 0x20000 : ARCH.equals("aarch64") ? 0x10000 : 0x4000;
    static final int EINVAL = 22;

    private static final int EINTR = 4;
    private static final int SEEK_END = 2;
    private static final long BLKSSZGET = POWER ? 0x20001268 : 0x1268;

    private static final StructLayout STATE = Linker.Option.captureStateLayout();
    private static final long ERRNO = STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
    private static final Linker.Option VARIADIC = Linker.Option.firstVariadicArg(2);
    private static final FunctionDescriptor TRANSFER =
            FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_LONG);

    private static final MethodHandle OPEN = link("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), VARIADIC);
    private static final MethodHandle CLOSE = link("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final MethodHandle PREAD = link("pread", TRANSFER);
    private static final MethodHandle PWRITE = link("pwrite", TRANSFER);
    private static final MethodHandle LSEEK =
            link("lseek", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_INT));
    private static final MethodHandle IOCTL =
            link("ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS), VARIADIC);
    private static final MethodHandle STRERROR = link("strerror", FunctionDescriptor.of(ADDRESS, JAVA_INT));

    private interface Call {
        long invoke(Arena arena, MemorySegment state) throws Throwable;
    }

    private Libc() {}

    static int open(String path, int flags) {
        return (int) call((arena, state) -> (int) OPEN.invokeExact(state, arena.allocateFrom(path), flags));
    }

    static void close(int descriptor) {
        // Linux releases the descriptor even if close fails, and all writes were synchronous.
        call((_, state) -> Math.max(0, (int) CLOSE.invokeExact(state, descriptor)));
    }

    static long read(int descriptor, MemorySegment into, long offset) {
        return call((_, state) -> (long) PREAD.invokeExact(state, descriptor, into, into.byteSize(), offset));
    }

    static long write(int descriptor, MemorySegment from, long offset) {
        return call((_, state) -> (long) PWRITE.invokeExact(state, descriptor, from, from.byteSize(), offset));
    }

    static long sizeBytes(int descriptor) {
        return call((_, state) -> (long) LSEEK.invokeExact(state, descriptor, 0L, SEEK_END));
    }

    static int logicalSectorBytes(int descriptor) {
        return (int) call((arena, state) -> {
            var size = arena.allocate(JAVA_INT);
            return (int) IOCTL.invokeExact(state, descriptor, BLKSSZGET, size) < 0 ? -1 : size.get(JAVA_INT, 0);
        });
    }

    /** Returns the text for a negated errno. */
    @SuppressWarnings("restricted")
    static String describe(long result) {
        try (var arena = Arena.ofConfined()) {
            var text = (MemorySegment) STRERROR.invokeExact(arena.allocate(STATE), (int) -result);
            return text.reinterpret(Integer.MAX_VALUE).getString(0);
        } catch (Throwable thrown) {
            throw new IllegalStateException("cannot call the C library", thrown);
        }
    }

    private static long call(Call call) {
        try (var arena = Arena.ofConfined()) {
            var state = arena.allocate(STATE);
            while (true) {
                long result = call.invoke(arena, state);
                if (result >= 0) return result;
                int errno = state.get(JAVA_INT, ERRNO);
                if (errno != EINTR) return -errno;
            }
        } catch (Throwable thrown) {
            throw new IllegalStateException("cannot call the C library", thrown);
        }
    }

    @SuppressWarnings("restricted")
    private static MethodHandle link(String name, FunctionDescriptor descriptor, Linker.Option... options) {
        var all = Arrays.copyOf(options, options.length + 1);
        all[options.length] = Linker.Option.captureCallState("errno");
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), descriptor, all);
    }
}
