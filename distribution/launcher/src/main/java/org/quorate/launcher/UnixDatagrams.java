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
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** Sends datagrams to Unix domain sockets, for which the JDK supports only streams. Thread safe. */
final class UnixDatagrams {
    private static final short AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int SOL_SOCKET = 1;
    private static final int SO_SNDTIMEO = 21;
    private static final int EINTR = 4;
    private static final int MAX_PATH_BYTES = 107;
    private static final long TIMEOUT_SECONDS = 2;

    private static final MethodHandle SOCKET =
            function("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle SET_OPTION =
            function("setsockopt", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle SEND_TO = function(
            "sendto", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle CLOSE = function("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    private UnixDatagrams() {}

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, FunctionDescriptor signature) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), signature, Linker.Option.captureCallState("errno"));
    }

    /**
     * Sends one datagram. Waits up to 2 s for a receiver whose queue is full.
     *
     * @param address a path, or {@code @} and an abstract name
     */
    static void send(String address, String text) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var target = address(arena, address);
            var data = arena.allocateFrom(JAVA_BYTE, text.getBytes(UTF_8));
            var errno = arena.allocate(Linker.Option.captureStateLayout());
            int socket = (int) SOCKET.invokeExact(errno, (int) AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
            check(socket, errno);
            try {
                var timeout = arena.allocateFrom(JAVA_LONG, TIMEOUT_SECONDS, 0);
                check(
                        (int) SET_OPTION.invokeExact(
                                errno, socket, SOL_SOCKET, SO_SNDTIMEO, timeout, (int) timeout.byteSize()),
                        errno);
                long sent;
                do {
                    sent = (long) SEND_TO.invokeExact(
                            errno, socket, data, data.byteSize(), MSG_NOSIGNAL, target, (int) target.byteSize());
                } while (sent < 0 && errno.get(JAVA_INT, 0) == EINTR);
                check(sent, errno);
            } finally {
                int _ = (int) CLOSE.invokeExact(errno, socket);
            }
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IOException(e);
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

    private static void check(long result, MemorySegment state) throws IOException {
        if (result < 0) {
            int errno = state.get(JAVA_INT, 0);
            throw new IOException(
                    switch (errno) {
                        case 2 -> "the socket does not exist";
                        case 11 -> "the receiver does not read";
                        case 13 -> "permission denied";
                        case 111 -> "connection refused";
                        default -> "errno " + errno;
                    });
        }
    }
}
