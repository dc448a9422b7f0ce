package org.quorate.rest.terminal;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;

/** The system calls for the master of a pseudoterminal, on x86-64 and AArch64 Linux. Each returns its result, or the negated errno. */
final class Libc {
    static final int EAGAIN = 11;
    static final short POLLIN = 1;
    static final short POLLOUT = 4;

    private static final int EINTR = 4;
    private static final int O_RDWR = 2;
    private static final int O_NOCTTY = 0x100;
    private static final int O_NONBLOCK = 0x800;
    private static final int O_CLOEXEC = 0x80000;
    private static final long TIOCSWINSZ = 0x5414;
    private static final long TIOCGPTN = 0x80045430L;

    private static final StructLayout STATE = Linker.Option.captureStateLayout();
    private static final long ERRNO = STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
    private static final FunctionDescriptor ONE_INT = FunctionDescriptor.of(JAVA_INT, JAVA_INT);
    private static final FunctionDescriptor TRANSFER = FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);

    private static final MethodHandle OPENPT = link("posix_openpt", ONE_INT);
    private static final MethodHandle UNLOCKPT = link("unlockpt", ONE_INT);
    private static final MethodHandle CLOSE = link("close", ONE_INT);
    private static final MethodHandle READ = link("read", TRANSFER);
    private static final MethodHandle WRITE = link("write", TRANSFER);
    private static final MethodHandle POLL =
            link("poll", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));
    private static final MethodHandle IOCTL = link(
            "ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS), Linker.Option.firstVariadicArg(2));

    private interface Call {
        long invoke(Arena arena, MemorySegment state) throws Throwable;
    }

    private Libc() {}

    /** Opens a non-blocking master. */
    static int openMaster() {
        return call((_, state) -> (int) OPENPT.invokeExact(state, O_RDWR | O_NOCTTY | O_NONBLOCK | O_CLOEXEC));
    }

    /** Unlocks the slave, and returns its number in {@code /dev/pts}. */
    static int unlockSlave(int master) {
        return call((arena, state) -> {
            var number = arena.allocate(JAVA_INT);
            boolean failed = (int) UNLOCKPT.invokeExact(state, master) < 0
                    || (int) IOCTL.invokeExact(state, master, TIOCGPTN, number) < 0;
            return failed ? -1 : number.get(JAVA_INT, 0);
        });
    }

    static int resize(int master, int columns, int rows) {
        return call((arena, state) -> {
            var size = arena.allocateFrom(JAVA_SHORT, (short) rows, (short) columns, (short) 0, (short) 0);
            return (int) IOCTL.invokeExact(state, master, TIOCSWINSZ, size);
        });
    }

    /** Waits until one of the events occurs, or the time has passed. */
    static void poll(int descriptor, short events, int millis) {
        call((arena, state) -> {
            var request = arena.allocate(JAVA_INT, 2); // struct pollfd
            request.set(JAVA_INT, 0, descriptor);
            request.set(JAVA_SHORT, Integer.BYTES, events);
            return (int) POLL.invokeExact(state, request, 1L, millis);
        });
    }

    static int read(int descriptor, byte[] into) {
        return call((arena, state) -> {
            var buffer = arena.allocate(into.length);
            long count = (long) READ.invokeExact(state, descriptor, buffer, buffer.byteSize());
            MemorySegment.copy(buffer, JAVA_BYTE, 0, into, 0, (int) Math.max(0, count));
            return count;
        });
    }

    static int write(int descriptor, byte[] bytes, int offset) {
        return call((arena, state) -> {
            var rest = arena.allocateFrom(JAVA_BYTE, bytes).asSlice(offset);
            return (long) WRITE.invokeExact(state, descriptor, rest, rest.byteSize());
        });
    }

    static void close(int descriptor) {
        // Linux releases the descriptor even if close fails, so the call must not be repeated.
        call((_, state) -> Math.max(0, (int) CLOSE.invokeExact(state, descriptor)));
    }

    private static int call(Call call) {
        try (var arena = Arena.ofConfined()) {
            var state = arena.allocate(STATE);
            while (true) {
                long result = call.invoke(arena, state);
                if (result >= 0) {
                    return (int) result;
                }
                int errno = state.get(JAVA_INT, ERRNO);
                if (errno != EINTR) {
                    return -errno;
                }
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
