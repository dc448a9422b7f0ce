package org.quorate.launcher;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.quorate.support.Native;

/** The uses of Unix domain sockets that the JDK does not support: datagrams, descriptors and abstract names. Thread safe. */
final class UnixSockets {
    private static final short AF_UNIX = 1;
    private static final int SOCK_STREAM = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int SOL_SOCKET = 1;
    private static final int SO_SNDTIMEO = 21;
    private static final int SCM_RIGHTS = 1;
    private static final int F_SETFD = 2;
    private static final int FD_CLOEXEC = 1;
    private static final int MESSAGE_WORDS = 7;
    private static final int RIGHTS_BYTES = 20;

    /** Every client of a restart waits here. */
    private static final int BACKLOG = 4096;

    private static final int MAX_PATH_BYTES = 107;
    private static final long TIMEOUT_SECONDS = 2;
    private static final long BIND_PAUSE_NANOS = 10_000_000;

    private static final MethodHandle SOCKET =
            Native.linkWithErrno("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle SET_OPTION = Native.linkWithErrno(
            "setsockopt", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle SEND_MESSAGE =
            Native.linkWithErrno("sendmsg", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle BIND =
            Native.linkWithErrno("bind", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle LISTEN =
            Native.linkWithErrno("listen", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle FCNTL =
            Native.linkVariadic("fcntl", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT), 2);
    private static final MethodHandle CLOSE = Native.linkWithErrno("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    private UnixSockets() {}

    /**
     * Sends one datagram. Waits up to 2 s for a receiver whose queue is full.
     *
     * @param address a path, or {@code @} and an abstract name
     */
    static void send(String address, String text) throws IOException {
        send(address, text, OptionalInt.empty());
    }

    /** Sends one datagram, and with it a duplicate of the descriptor. */
    static void send(String address, String text, OptionalInt descriptor) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var message = message(arena, address(arena, address), text, descriptor);
            var timeout = arena.allocateFrom(JAVA_LONG, TIMEOUT_SECONDS, 0);
            int socket =
                    checked((_, errno) -> (int) SOCKET.invokeExact(errno, (int) AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0));
            try {
                checked((_, errno) -> (int) SET_OPTION.invokeExact(
                        errno, socket, SOL_SOCKET, SO_SNDTIMEO, timeout, (int) timeout.byteSize()));
                checked((_, errno) -> (long) SEND_MESSAGE.invokeExact(errno, socket, message, MSG_NOSIGNAL));
            } finally {
                close(socket);
            }
        }
    }

    /** Returns a {@code struct msghdr} of a 64-bit, little-endian Linux. */
    private static MemorySegment message(Arena arena, MemorySegment target, String text, OptionalInt descriptor) {
        var data = arena.allocateFrom(JAVA_BYTE, text.getBytes(UTF_8));
        var message = arena.allocate(JAVA_LONG, MESSAGE_WORDS);
        message.setAtIndex(ADDRESS, 0, target);
        message.setAtIndex(JAVA_LONG, 1, target.byteSize());
        message.setAtIndex(ADDRESS, 2, arena.allocateFrom(JAVA_LONG, data.address(), data.byteSize()));
        message.setAtIndex(JAVA_LONG, 3, 1);
        if (descriptor.isPresent()) {
            var rights =
                    arena.allocateFrom(JAVA_INT, RIGHTS_BYTES, 0, SOL_SOCKET, SCM_RIGHTS, descriptor.getAsInt(), 0);
            message.setAtIndex(ADDRESS, 4, rights);
            message.setAtIndex(JAVA_LONG, 5, rights.byteSize());
        }
        return message;
    }

    /** Returns the descriptor of a new listening socket. Its abstract name is padded with zeros, as libqb's clients expect. */
    static int listen(String name) throws IOException {
        int socket = bind(name);
        try {
            checked((_, errno) -> (int) LISTEN.invokeExact(errno, socket, BACKLOG));
            return socket;
        } catch (IOException e) {
            close(socket);
            throw e;
        }
    }

    /** Waits up to 2 s until a name of {@link #listen} is free. */
    static void awaitUnbound(String name) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (System.nanoTime() - deadline < 0) {
            try {
                close(bind(name));
                return;
            } catch (IOException _) {
                LockSupport.parkNanos(BIND_PAUSE_NANOS);
            }
        }
    }

    private static int bind(String name) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var address = arena.allocate(Short.BYTES + MAX_PATH_BYTES + 1, Short.BYTES)
                    .copyFrom(address(arena, "@" + name));
            int socket = checked(
                    (_, errno) -> (int) SOCKET.invokeExact(errno, (int) AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
            try {
                checked((_, errno) -> (int) BIND.invokeExact(errno, socket, address, (int) address.byteSize()));
                return socket;
            } catch (IOException e) {
                close(socket);
                throw e;
            }
        }
    }

    /** Keeps a descriptor from the programs that this process starts. */
    static void closeOnExec(int descriptor) {
        Native.call((_, errno) -> (int) FCNTL.invokeExact(errno, descriptor, F_SETFD, FD_CLOEXEC));
    }

    static void close(int descriptor) {
        Native.call((_, errno) -> (int) CLOSE.invokeExact(errno, descriptor));
    }

    /** Returns a {@code sockaddr_un} of the exact length, which is significant for an abstract name. */
    static MemorySegment address(Arena arena, String address) throws IOException {
        byte[] path = address.getBytes(UTF_8);
        if (path.length > MAX_PATH_BYTES || !(address.startsWith("/") || address.startsWith("@"))) {
            throw new IOException("not the address of a Unix domain socket");
        }
        if (address.startsWith("@")) {
            path[0] = 0;
        }
        var result = arena.allocate(Short.BYTES + path.length, Short.BYTES);
        result.set(JAVA_SHORT, 0, AF_UNIX);
        MemorySegment.copy(path, 0, result, JAVA_BYTE, Short.BYTES, path.length);
        return result;
    }

    private static int checked(Native.Call call) throws IOException {
        int result = (int) Native.callRestarting(call);
        if (result < 0) {
            int errno = -result;
            throw new IOException(
                    switch (errno) {
                        case 2 -> "the socket does not exist";
                        case 11 -> "the receiver does not read";
                        case 13 -> "permission denied";
                        case 111 -> "connection refused";
                        default -> "errno " + errno;
                    });
        }
        return result;
    }
}
