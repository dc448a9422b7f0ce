package org.quorate.clusterfs.fuse.kernel;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import org.quorate.support.Native;

/** The calls of the C library that a mount needs. Each answers its result, or the errno as a negative number. */
final class MountCalls {
    static final int O_RDONLY = 0;
    static final int O_RDWR = 2;
    static final int O_CLOEXEC = 02000000;
    static final long MS_NOSUID = 2;
    static final long MS_NODEV = 4;
    static final int MNT_FORCE = 1;
    static final int MNT_DETACH = 2;
    static final int UMOUNT_NOFOLLOW = 8;

    private static final long FUSE_DEV_IOC_CLONE = 0x8004e500L;
    private static final short POLLIN = 1;
    private static final short POLLPRI = 2;
    private static final int POLLFD_BYTES = 8;

    private static final MethodHandle OPEN =
            Native.linkVariadic("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), 2);
    private static final MethodHandle CLOSE = Native.linkWithErrno("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));
    private static final MethodHandle READ =
            Native.linkWithErrno("read", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG));
    private static final MethodHandle WRITE =
            Native.linkWithErrno("write", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG));
    private static final MethodHandle POLL =
            Native.link("poll", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));
    private static final MethodHandle EVENTFD =
            Native.link("eventfd", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle MOUNT = Native.linkWithErrno(
            "mount", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS, ADDRESS, JAVA_LONG, ADDRESS));
    private static final MethodHandle UMOUNT2 =
            Native.linkWithErrno("umount2", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));

    private static final MethodHandle SIGNAL = Native.link("signal", FunctionDescriptor.of(ADDRESS, JAVA_INT, ADDRESS));
    private static final MethodHandle SIGINTERRUPT =
            Native.link("siginterrupt", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle PTHREAD_SELF = Native.link("pthread_self", FunctionDescriptor.of(JAVA_LONG));
    private static final MethodHandle PTHREAD_KILL =
            Native.link("pthread_kill", FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_INT));

    private MountCalls() {}

    static int open(String path, int flags) {
        return (int) Native.call((arena, errno) -> (int) OPEN.invokeExact(errno, arena.allocateFrom(path), flags));
    }

    static int close(int descriptor) {
        return (int) Native.call((_, errno) -> (int) CLOSE.invokeExact(errno, descriptor));
    }

    static int read(int descriptor, MemorySegment into, MemorySegment errno) {
        try {
            return (int) Native.result((long) READ.invokeExact(errno, descriptor, into, into.byteSize()), errno);
        } catch (Throwable thrown) {
            throw Native.unchecked(thrown);
        }
    }

    /** Whether a read would not wait. The first 8 bytes of the scratch become a {@code struct pollfd}. */
    static boolean isReadable(int descriptor, MemorySegment scratch) {
        scratch.set(JAVA_INT, 0, descriptor);
        scratch.set(JAVA_SHORT, Integer.BYTES, POLLIN);
        try {
            return (int) POLL.invokeExact(scratch, 1L, 0) != 0;
        } catch (Throwable thrown) {
            throw Native.unchecked(thrown);
        }
    }

    /** Returns a new eventfd, or -1. */
    static int eventfd() {
        try {
            return (int) EVENTFD.invokeExact(0, O_CLOEXEC);
        } catch (Throwable thrown) {
            throw Native.unchecked(thrown);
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
            throw Native.unchecked(thrown);
        }
    }

    static int write(int descriptor, MemorySegment from, int length, MemorySegment errno) {
        try {
            return (int) Native.result((long) WRITE.invokeExact(errno, descriptor, from, (long) length), errno);
        } catch (Throwable thrown) {
            throw Native.unchecked(thrown);
        }
    }

    static int mount(String source, String target, String type, long flags, String options) {
        return (int) Native.call((arena, errno) -> (int) MOUNT.invokeExact(
                errno,
                arena.allocateFrom(source),
                arena.allocateFrom(target),
                arena.allocateFrom(type),
                flags,
                arena.allocateFrom(options)));
    }

    static int umount(String target, int flags) {
        return (int) Native.call((arena, errno) -> (int) UMOUNT2.invokeExact(errno, arena.allocateFrom(target), flags));
    }

    /** The calling thread, as the library knows it. */
    static long thread() {
        try {
            return (long) PTHREAD_SELF.invokeExact();
        } catch (Throwable thrown) {
            throw Native.unchecked(thrown);
        }
    }

    /** The call in which a living thread waits ends with EINTR. The signal's handler is {@code getpid}, which does nothing, and is always there. */
    static int interrupt(long thread, int signal) {
        try {
            var _ = (MemorySegment) SIGNAL.invokeExact(signal, Native.address("getpid"));
            var _ = (int) SIGINTERRUPT.invokeExact(signal, 1);
            return -(int) PTHREAD_KILL.invokeExact(thread, signal);
        } catch (Throwable thrown) {
            throw Native.unchecked(thrown);
        }
    }

    /** Attaches a newly opened device to the connection of another. */
    static int cloneDevice(int fresh, int connected) {
        try (var arena = Arena.ofConfined()) {
            return Directories.ioctl(fresh, FUSE_DEV_IOC_CLONE, arena.allocateFrom(JAVA_INT, connected));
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

        private static final MethodHandle SYSCALL = Native.linkVariadic(
                "syscall", FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, ADDRESS, JAVA_LONG), 1);
        private static final MethodHandle FLOCK =
                Native.link("flock", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
        private static final MethodHandle IOCTL =
                Native.linkVariadic("ioctl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS), 2);

        private Directories() {}

        /** Opens a private view of a directory that lacks the mounts below it. */
        static int cloneMount(String path) {
            return (int) Native.call((arena, errno) -> (long) SYSCALL.invokeExact(
                    errno, SYS_OPEN_TREE, AT_FDCWD, arena.allocateFrom(path), OPEN_TREE_CLONE | O_CLOEXEC));
        }

        /** Takes or converts a {@code flock} without waiting. */
        static boolean tryLock(int descriptor, boolean exclusive) {
            try {
                return (int) FLOCK.invokeExact(descriptor, (exclusive ? LOCK_EX : LOCK_SH) | LOCK_NB) == 0;
            } catch (Throwable thrown) {
                throw Native.unchecked(thrown);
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
            return (int) Native.call((_, errno) -> (int) IOCTL.invokeExact(errno, descriptor, request, argument));
        }
    }
}
