package org.quorate.rest.terminal;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import org.quorate.support.Native;

/** The system calls for the master of a pseudoterminal, on x86-64 and AArch64 Linux. Each returns its result, or the negated errno. */
final class TerminalCalls {
    static final int EAGAIN = 11;
    static final short POLLIN = 1;
    static final short POLLOUT = 4;

    private static final int O_RDWR = 2;
    private static final int O_NOCTTY = 0x100;
    private static final int O_NONBLOCK = 0x800;
    private static final int O_CLOEXEC = 0x80000;
    private static final long TIOCSWINSZ = 0x5414;
    private static final long TIOCGPTN = 0x80045430L;

    private static final FunctionDescriptor ONE_INT = FunctionDescriptor.of(JAVA_INT, JAVA_INT);
    private static final FunctionDescriptor TRANSFER = FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);

    private static final MethodHandle OPENPT = Native.linkWithErrno("posix_openpt", ONE_INT);
    private static final MethodHandle UNLOCKPT = Native.linkWithErrno("unlockpt", ONE_INT);
    private static final MethodHandle CLOSE = Native.linkWithErrno("close", ONE_INT);
    private static final MethodHandle READ = Native.linkWithErrno("read", TRANSFER);
    private static final MethodHandle WRITE = Native.linkWithErrno("write", TRANSFER);
    private static final MethodHandle POLL =
            Native.linkWithErrno("poll", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));
    private static final MethodHandle IOCTL =
            Native.linkVariadic("ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS), 2);

    private TerminalCalls() {}

    /** Opens a non-blocking master. */
    static int openMaster() {
        return (int) Native.callRestarting(
                (_, errno) -> (int) OPENPT.invokeExact(errno, O_RDWR | O_NOCTTY | O_NONBLOCK | O_CLOEXEC));
    }

    /** Unlocks the slave, and returns its number in {@code /dev/pts}. */
    static int unlockSlave(int master) {
        return (int) Native.callRestarting((arena, errno) -> {
            var number = arena.allocate(JAVA_INT);
            boolean failed = (int) UNLOCKPT.invokeExact(errno, master) < 0
                    || (int) IOCTL.invokeExact(errno, master, TIOCGPTN, number) < 0;
            return failed ? -1 : number.get(JAVA_INT, 0);
        });
    }

    static int resize(int master, int columns, int rows) {
        return (int) Native.callRestarting((arena, errno) -> {
            var size = arena.allocateFrom(JAVA_SHORT, (short) rows, (short) columns, (short) 0, (short) 0);
            return (int) IOCTL.invokeExact(errno, master, TIOCSWINSZ, size);
        });
    }

    /** Waits until one of the events occurs, or the time has passed. */
    static void poll(int descriptor, short events, int millis) {
        Native.callRestarting((arena, errno) -> {
            var request = arena.allocate(JAVA_INT, 2); // struct pollfd
            request.set(JAVA_INT, 0, descriptor);
            request.set(JAVA_SHORT, Integer.BYTES, events);
            return (int) POLL.invokeExact(errno, request, 1L, millis);
        });
    }

    static int read(int descriptor, byte[] into) {
        return (int) Native.callRestarting((arena, errno) -> {
            var buffer = arena.allocate(into.length);
            long count = (long) READ.invokeExact(errno, descriptor, buffer, buffer.byteSize());
            MemorySegment.copy(buffer, JAVA_BYTE, 0, into, 0, (int) Math.max(0, count));
            return count;
        });
    }

    static int write(int descriptor, byte[] bytes, int offset) {
        return (int) Native.callRestarting((arena, errno) -> {
            var rest = arena.allocateFrom(JAVA_BYTE, bytes).asSlice(offset);
            return (long) WRITE.invokeExact(errno, descriptor, rest, rest.byteSize());
        });
    }

    static void close(int descriptor) {
        // Linux releases the descriptor even if close fails, so the call must not be repeated.
        Native.call((_, errno) -> (int) CLOSE.invokeExact(errno, descriptor));
    }
}
