package org.quorate.clusterfs.fuse.kernel;

import static java.lang.foreign.ValueLayout.ADDRESS;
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

/** The calls of the C library that a mount needs. Each answers its result, or the errno as a negative number. */
final class Libc {
    static final int O_RDONLY = 0;
    static final int O_RDWR = 2;
    static final int O_CLOEXEC = 02000000;
    static final long MS_NOSUID = 2;
    static final long MS_NODEV = 4;
    static final int MNT_DETACH = 2;
    static final int UMOUNT_NOFOLLOW = 8;

    /** Where a call leaves its errno; one for each thread that calls at the same time. */
    static final StructLayout ERRNO = Linker.Option.captureStateLayout();

    private static final short POLLIN = 1;
    private static final short POLLPRI = 2;
    private static final int POLLFD_BYTES = 8;
    private static final long ERRNO_OFFSET = ERRNO.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
    private static final Linker.Option CAPTURE = Linker.Option.captureCallState("errno");

    private static final MethodHandle OPEN = call(
            "open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), CAPTURE, Linker.Option.firstVariadicArg(2));
    private static final MethodHandle CLOSE = call("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT), CAPTURE);
    private static final MethodHandle READ =
            call("read", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG), CAPTURE);
    private static final MethodHandle WRITE =
            call("write", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG), CAPTURE);
    private static final MethodHandle POLL =
            call("poll", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));
    private static final MethodHandle EVENTFD = call("eventfd", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle MOUNT =
            call("mount", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS), CAPTURE);
    private static final MethodHandle UMOUNT2 =
            call("umount2", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), CAPTURE);

    private static final MethodHandle SIGNAL = call("signal", FunctionDescriptor.of(ADDRESS, JAVA_INT, ADDRESS));
    private static final MethodHandle SIGINTERRUPT =
            call("siginterrupt", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle PTHREAD_SELF = call("pthread_self", FunctionDescriptor.of(JAVA_LONG));
    private static final MethodHandle PTHREAD_KILL =
            call("pthread_kill", FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_INT));

    private Libc() {}

    static int open(String path, int flags) {
        try (var arena = Arena.ofConfined()) {
            var errno = arena.allocate(ERRNO);
            return result((int) OPEN.invokeExact(errno, arena.allocateFrom(path), flags), errno);
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    static int close(int descriptor) {
        try (var arena = Arena.ofConfined()) {
            var errno = arena.allocate(ERRNO);
            return result((int) CLOSE.invokeExact(errno, descriptor), errno);
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    static int read(int descriptor, MemorySegment into, MemorySegment errno) {
        try {
            return result((int) (long) READ.invokeExact(errno, descriptor, into, into.byteSize()), errno);
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    /** Whether a read would not wait. The first 8 bytes of the scratch become a {@code struct pollfd}. */
    static boolean isReadable(int descriptor, MemorySegment scratch) {
        scratch.set(JAVA_INT, 0, descriptor);
        scratch.set(JAVA_SHORT, Integer.BYTES, POLLIN);
        try {
            return (int) POLL.invokeExact(scratch, 1L, 0) != 0;
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    /** Returns a new eventfd, or -1. */
    static int eventfd() {
        try {
            return (int) EVENTFD.invokeExact(0, O_CLOEXEC);
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    /** Waits until one descriptor is readable, another has a priority event, or a signal arrives. Returns whether the first is readable. */
    static boolean await(int readable, int priority) {
        try (var arena = Arena.ofConfined()) {
            var both = arena.allocate(2 * POLLFD_BYTES, Integer.BYTES);
            both.set(JAVA_INT, 0, readable);
            both.set(JAVA_SHORT, Integer.BYTES, POLLIN);
            both.set(JAVA_INT, POLLFD_BYTES, priority);
            both.set(JAVA_SHORT, POLLFD_BYTES + Integer.BYTES, POLLPRI);
            return (int) POLL.invokeExact(both, 2L, -1) > 0 && both.get(JAVA_SHORT, Integer.BYTES + Short.BYTES) != 0;
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    static int write(int descriptor, MemorySegment from, int length, MemorySegment errno) {
        try {
            return result((int) (long) WRITE.invokeExact(errno, descriptor, from, (long) length), errno);
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    static int mount(String source, String target, String type, long flags, String options) {
        try (var arena = Arena.ofConfined()) {
            var errno = arena.allocate(ERRNO);
            int result = (int) MOUNT.invokeExact(
                    errno,
                    arena.allocateFrom(source),
                    arena.allocateFrom(target),
                    arena.allocateFrom(type),
                    flags,
                    arena.allocateFrom(options));
            return result(result, errno);
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    static int umount(String target, int flags) {
        try (var arena = Arena.ofConfined()) {
            var errno = arena.allocate(ERRNO);
            return result((int) UMOUNT2.invokeExact(errno, arena.allocateFrom(target), flags), errno);
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    /** The calling thread, as the library knows it. */
    static long thread() {
        try {
            return (long) PTHREAD_SELF.invokeExact();
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    /** The call in which a living thread waits ends with EINTR. The signal's handler is {@code getpid}, which does nothing, and is always there. */
    static int interrupt(long thread, int signal) {
        try {
            var _ = (MemorySegment) SIGNAL.invokeExact(
                    signal, Linker.nativeLinker().defaultLookup().findOrThrow("getpid"));
            var _ = (int) SIGINTERRUPT.invokeExact(signal, 1);
            return -(int) PTHREAD_KILL.invokeExact(thread, signal);
        } catch (Throwable thrown) {
            throw impossible(thrown);
        }
    }

    /** The calls of {@link MountGuard}. A nested class, so that they are linked only where they are used. */
    static final class Directories {
        private static final long SYS_OPEN_TREE = 428;
        private static final long AT_FDCWD = -100;
        private static final long OPEN_TREE_CLONE = 1;
        private static final int LOCK_SH = 1;
        private static final int LOCK_EX = 2;
        private static final int LOCK_NB = 4;
        private static final long FS_IOC_GETFLAGS = 0x80086601L;
        private static final long FS_IOC_SETFLAGS = 0x40086602L;
        private static final int FS_IMMUTABLE_FL = 0x10;

        private static final MethodHandle SYSCALL = call(
                "syscall",
                FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, ADDRESS, JAVA_LONG),
                CAPTURE,
                Linker.Option.firstVariadicArg(1));
        private static final MethodHandle FLOCK = call("flock", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
        private static final MethodHandle IOCTL = call(
                "ioctl",
                FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS),
                CAPTURE,
                Linker.Option.firstVariadicArg(2));

        private Directories() {}

        /** Opens a private view of a directory that lacks the mounts below it. */
        static int cloneMount(String path) {
            try (var arena = Arena.ofConfined()) {
                var errno = arena.allocate(ERRNO);
                long result = (long) SYSCALL.invokeExact(
                        errno, SYS_OPEN_TREE, AT_FDCWD, arena.allocateFrom(path), OPEN_TREE_CLONE | O_CLOEXEC);
                return result((int) result, errno);
            } catch (Throwable thrown) {
                throw impossible(thrown);
            }
        }

        /** Takes or converts a {@code flock} without waiting. */
        static boolean tryLock(int descriptor, boolean exclusive) {
            try {
                return (int) FLOCK.invokeExact(descriptor, (exclusive ? LOCK_EX : LOCK_SH) | LOCK_NB) == 0;
            } catch (Throwable thrown) {
                throw impossible(thrown);
            }
        }

        static boolean isImmutable(int descriptor) {
            try (var arena = Arena.ofConfined()) {
                var flags = arena.allocate(JAVA_LONG);
                return ioctl(descriptor, FS_IOC_GETFLAGS, flags) >= 0
                        && (flags.get(JAVA_INT, 0) & FS_IMMUTABLE_FL) != 0;
            }
        }

        static int setImmutable(int descriptor, boolean immutable) {
            try (var arena = Arena.ofConfined()) {
                var flags = arena.allocate(JAVA_LONG);
                int result = ioctl(descriptor, FS_IOC_GETFLAGS, flags);
                int others = flags.get(JAVA_INT, 0) & ~FS_IMMUTABLE_FL;
                flags.set(JAVA_INT, 0, immutable ? others | FS_IMMUTABLE_FL : others);
                return result < 0 ? result : ioctl(descriptor, FS_IOC_SETFLAGS, flags);
            }
        }

        private static int ioctl(int descriptor, long request, MemorySegment argument) {
            try (var arena = Arena.ofConfined()) {
                var errno = arena.allocate(ERRNO);
                return result((int) IOCTL.invokeExact(errno, descriptor, request, argument), errno);
            } catch (Throwable thrown) {
                throw impossible(thrown);
            }
        }
    }

    private static int result(int result, MemorySegment errno) {
        return result >= 0 ? result : -errno.get(JAVA_INT, ERRNO_OFFSET);
    }

    /** The calls themselves throw nothing; what comes here is an error of the virtual machine or of this class. */
    private static Error impossible(Throwable thrown) {
        return thrown instanceof Error error ? error : new AssertionError(thrown);
    }

    @SuppressWarnings("restricted")
    private static MethodHandle call(String name, FunctionDescriptor type, Linker.Option... options) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
    }
}
