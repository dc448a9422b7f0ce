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
import org.quorate.support.Native;

/** Sends datagrams to Unix domain sockets, for which the JDK supports only streams. Thread safe. */
final class UnixDatagrams {
    private static final short AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int SOL_SOCKET = 1;
    private static final int SO_SNDTIMEO = 21;
    private static final int MAX_PATH_BYTES = 107;
    private static final long TIMEOUT_SECONDS = 2;

    private static final MethodHandle SOCKET =
            Native.linkWithErrno("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle SET_OPTION = Native.linkWithErrno(
            "setsockopt", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle SEND_TO = Native.linkWithErrno(
            "sendto", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle CLOSE = Native.linkWithErrno("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    private UnixDatagrams() {}

    /**
     * Sends one datagram. Waits up to 2 s for a receiver whose queue is full.
     *
     * @param address a path, or {@code @} and an abstract name
     */
    static void send(String address, String text) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var target = address(arena, address);
            var data = arena.allocateFrom(JAVA_BYTE, text.getBytes(UTF_8));
            var timeout = arena.allocateFrom(JAVA_LONG, TIMEOUT_SECONDS, 0);
            int socket =
                    checked((_, errno) -> (int) SOCKET.invokeExact(errno, (int) AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0));
            try {
                checked((_, errno) -> (int) SET_OPTION.invokeExact(
                        errno, socket, SOL_SOCKET, SO_SNDTIMEO, timeout, (int) timeout.byteSize()));
                checked((_, errno) -> (long) SEND_TO.invokeExact(
                        errno, socket, data, data.byteSize(), MSG_NOSIGNAL, target, (int) target.byteSize()));
            } finally {
                Native.call((_, errno) -> (int) CLOSE.invokeExact(errno, socket));
            }
        }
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
