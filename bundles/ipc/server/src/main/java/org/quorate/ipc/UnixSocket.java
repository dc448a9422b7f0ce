package org.quorate.ipc;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Optional;

/** A non-blocking stream socket in the abstract namespace, which the JDK does not support. Used by one thread at a time. */
record UnixSocket(int descriptor) implements AutoCloseable {
    /** The result of {@link #receive} and {@link #send} when the peer has closed the socket. */
    static final int CLOSED = -1;

    private static final short AF_UNIX = 1;
    private static final int SOCK_STREAM = 1;
    private static final int ADDRESS_BYTES = 110;
    private static final int BACKLOG = 128;
    private static final int SOL_SOCKET = 1;
    private static final int SO_PEERCRED = 17;
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int F_SETFL = 4;
    private static final int F_DUPFD_CLOEXEC = 1030;
    private static final int O_NONBLOCK = 04000;

    static UnixSocket create() throws IOException {
        return new UnixSocket(IpcCall.SOCKET.checked(AF_UNIX, SOCK_STREAM | IpcCall.NONBLOCKING_PRIVATE, 0));
    }

    /** Duplicates the descriptor of a socket that stays open when the result is closed. */
    static UnixSocket duplicate(int descriptor) throws IOException {
        var socket = new UnixSocket(IpcCall.FCNTL.checked(descriptor, F_DUPFD_CLOEXEC, 0));
        IpcCall.FCNTL.call(socket.descriptor, F_SETFL, O_NONBLOCK); // systemd may have cleared it
        return socket;
    }

    /** The padding of the address is part of the name. */
    static MemorySegment address(Arena arena, String name) {
        var address = arena.allocate(ADDRESS_BYTES, Short.BYTES);
        address.set(JAVA_SHORT, 0, AF_UNIX);
        address.setString(Short.BYTES + 1, name);
        return address;
    }

    void listen(String name) throws IOException {
        try (var arena = Arena.ofConfined()) {
            int result = IpcCall.BIND.call(descriptor, address(arena, name).address(), ADDRESS_BYTES);
            if (result < 0) {
                throw new IOException(
                        result == -IpcCall.EADDRINUSE
                                ? "another program owns the socket; find it with 'ss -xlp', stop it, and restart the node"
                                : "bind failed with errno " + -result);
            }
        }
        IpcCall.LISTEN.checked(descriptor, BACKLOG);
    }

    /** Returns a waiting connection, if there is one. */
    Optional<UnixSocket> accept() throws IOException {
        int result = IpcCall.ACCEPT4.call(descriptor, 0, 0, IpcCall.NONBLOCKING_PRIVATE);
        if (result < 0 && !isTemporary(result)) {
            throw new IOException("accept failed with errno " + -result);
        }
        return result < 0 ? Optional.empty() : Optional.of(new UnixSocket(result));
    }

    Credentials peer() throws IOException {
        try (var arena = Arena.ofConfined()) {
            var ids = arena.allocate(JAVA_INT, 3);
            var size = arena.allocateFrom(JAVA_INT, (int) ids.byteSize());
            IpcCall.GETSOCKOPT.checked(descriptor, SOL_SOCKET, SO_PEERCRED, ids.address(), size.address());
            return new Credentials(
                    ids.getAtIndex(JAVA_INT, 0), ids.getAtIndex(JAVA_INT, 1), ids.getAtIndex(JAVA_INT, 2));
        }
    }

    /** Returns the number of bytes received, or {@link #CLOSED}. */
    int receive(MemorySegment target) {
        int result = IpcCall.RECV.call(descriptor, target.address(), target.byteSize(), 0);
        return result == 0 ? CLOSED : count(result);
    }

    /** Returns the number of bytes sent, or {@link #CLOSED}. */
    int send(MemorySegment source) {
        return count(IpcCall.SEND.call(descriptor, source.address(), source.byteSize(), MSG_NOSIGNAL));
    }

    private static int count(int result) {
        return result >= 0 ? result : isTemporary(result) ? 0 : CLOSED;
    }

    private static boolean isTemporary(int result) {
        return result == -IpcCall.EAGAIN || result == -IpcCall.EINTR;
    }

    @Override
    public void close() {
        IpcCall.CLOSE.call(descriptor);
    }
}
