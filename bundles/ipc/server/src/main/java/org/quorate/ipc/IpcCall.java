package org.quorate.ipc;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.Collections;
import java.util.Locale;
import org.quorate.support.Native;

/** The functions of the C library that the server calls. All take and return integers or addresses, and need a 64-bit Linux. */
enum IpcCall {
    ACCEPT4,
    BIND,
    CLOSE,
    CONNECT,
    EVENTFD,
    EVENTFD_READ,
    EVENTFD_WRITE,
    FCNTL,
    GETEUID,
    GETGRNAM_R,
    GETPAGESIZE,
    GETPWNAM_R,
    GETSOCKOPT,
    LISTEN,
    POLL,
    RECV,
    SEM_GETVALUE,
    SEM_INIT,
    SEND,
    SOCKET,
    SYSCALL;

    static final int EINTR = 4;
    static final int EAGAIN = 11;
    static final int ENOMEM = 12;
    static final int EACCES = 13;
    static final int EADDRINUSE = 98;

    /** {@code O_NONBLOCK | O_CLOEXEC}. */
    static final int NONBLOCKING_PRIVATE = 04000 | 02000000;

    private static final int ARGUMENTS = 7;

    /** A function ignores the arguments that it does not declare. */
    private static final MethodHandle CALL = Native.linkWithErrno(FunctionDescriptor.of(
            JAVA_INT, Collections.nCopies(ARGUMENTS, JAVA_LONG).toArray(MemoryLayout[]::new)));

    private static final ThreadLocal<MemorySegment> ERRNO =
            ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(Native.ERRNO));

    @SuppressWarnings("ImmutableEnumChecker")
    private final MemorySegment address = Native.address(name().toLowerCase(Locale.ROOT));

    /** Returns the function's result, or the negated errno if that is -1. */
    int call(long... arguments) {
        var a = Arrays.copyOf(arguments, ARGUMENTS);
        var errno = ERRNO.get();
        try {
            int result = (int) CALL.invokeExact(address, errno, a[0], a[1], a[2], a[3], a[4], a[5], a[6]);
            return result == -1 ? (int) Native.result(result, errno) : result;
        } catch (Throwable thrown) {
            throw Native.unchecked(thrown);
        }
    }

    /** Returns the function's result, and throws if it has failed. */
    int checked(long... arguments) throws IOException {
        int result = call(arguments);
        if (result < 0) {
            throw new IOException(name().toLowerCase(Locale.ROOT) + " failed with errno " + -result);
        }
        return result;
    }
}
