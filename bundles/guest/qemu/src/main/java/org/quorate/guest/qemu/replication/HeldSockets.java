package org.quorate.guest.qemu.replication;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.quorate.guest.qemu.Qmp;
import org.quorate.support.Native;

/**
 * Gives QEMU a duplicate of the client's end of each connection to its own NBD server. QEMU 7.2 aborts when a client leaves the export of a
 * disk with an I/O thread. With the duplicate, the server never sees the client leave, even if this process is killed. Java's channels
 * neither reveal nor send descriptors, so this class calls the C library, with the layouts of 64-bit Linux.
 */
final class HeldSockets {
    /**
     * Limits the data of one reply, so that it fits into the socket's buffer. A reply that no client reads would otherwise stay in flight,
     * and QEMU would hang when it next waits for the disk to be idle.
     */
    static final int MAX_REPLY_BYTES = 128 << 10;

    private static final MethodHandle GETPEERNAME =
            Native.link("getpeername", FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, ADDRESS));
    private static final MethodHandle SENDMSG =
            Native.link("sendmsg", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT));
    private static final short AF_UNIX = 1;
    private static final int SOCKADDR_UN_BYTES = 110;
    private static final int SOL_SOCKET = 1;
    private static final int SCM_RIGHTS = 1;
    private static final int MSG_NOSIGNAL = 0x4000;

    private HeldSockets() {}

    /**
     * Hands over this process's connections to a server. QEMU closes the duplicates of the previous call.
     *
     * @param monitor the socket of {@code qmp}
     */
    static void hold(Qmp qmp, Path monitor, Path server) throws IOException, InterruptedException {
        var monitors = connectedTo(monitor);
        var clients = connectedTo(server);
        if (monitors.size() != 1 || clients.isEmpty()) {
            throw new IOException("cannot identify the connections to QEMU; another job may be using the VM");
        }
        for (int i = 0; i < clients.size(); i++) {
            send(monitors.getFirst(), clients.get(i));
            qmp.execute("getfd", Map.of("fdname", "replication" + i));
        }
    }

    private static List<Integer> connectedTo(Path socket) throws IOException {
        try (var descriptors = Files.list(Path.of("/proc/self/fd"))) {
            return descriptors
                    .map(link -> Integer.valueOf(link.getFileName().toString()))
                    .filter(descriptor -> peer(descriptor).equals(socket.toString()))
                    .toList();
        }
    }

    /** Returns the path that a Unix socket is connected to; empty text for any other descriptor. */
    private static String peer(int descriptor) {
        try (var arena = Arena.ofConfined()) {
            var address = arena.allocate(SOCKADDR_UN_BYTES + 1, Long.BYTES);
            var length = arena.allocateFrom(JAVA_INT, SOCKADDR_UN_BYTES);
            boolean connected = call(GETPEERNAME, descriptor, address, length) == 0;
            return connected && address.get(JAVA_SHORT, 0) == AF_UNIX ? address.getString(Short.BYTES) : "";
        }
    }

    /** Attaches a descriptor to a space, which QMP ignores. */
    private static void send(int socket, int descriptor) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var iovec = arena.allocateFrom(
                    JAVA_LONG, arena.allocateFrom(JAVA_BYTE, (byte) ' ').address(), 1);
            var cmsghdr = arena.allocate(JAVA_LONG, 3);
            cmsghdr.set(JAVA_LONG, 0, 16 + Integer.BYTES);
            cmsghdr.set(JAVA_INT, 8, SOL_SOCKET);
            cmsghdr.set(JAVA_INT, 12, SCM_RIGHTS);
            cmsghdr.set(JAVA_INT, 16, descriptor);
            var msghdr =
                    arena.allocateFrom(JAVA_LONG, 0, 0, iovec.address(), 1, cmsghdr.address(), cmsghdr.byteSize(), 0);
            if (call(SENDMSG, socket, msghdr, MSG_NOSIGNAL) != 1) {
                throw new IOException("cannot send a descriptor to QEMU's monitor");
            }
        }
    }

    private static long call(MethodHandle function, Object... arguments) {
        try {
            return ((Number) function.invokeWithArguments(arguments)).longValue();
        } catch (Throwable e) {
            throw Native.unchecked(e);
        }
    }
}
