package org.quorate.group.identity;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.quorate.support.Native;

/** Sends and receives Ethernet broadcasts, as described in packet(7). It needs {@code CAP_NET_RAW}. Used by one thread. */
final class PacketSocket implements AutoCloseable {
    static final int HARDWARE_BYTES = 6;

    private static final int AF_PACKET = 17;
    private static final int SOCK_DGRAM = 2;
    private static final int SOCK_NONBLOCK = 0x800;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int PACKET_BROADCAST = 1;
    private static final short POLLIN = 1;
    private static final int MAX_PAYLOAD_BYTES = 128;

    // struct sockaddr_ll
    private static final int ADDRESS_BYTES = 20;
    private static final int PROTOCOL = 2;
    private static final int INTERFACE = 4;
    private static final int PACKET_TYPE = 10;
    private static final int HARDWARE_LENGTH = 11;
    private static final int HARDWARE = 12;

    private static final ValueLayout.OfShort NETWORK_SHORT = JAVA_SHORT.withOrder(ByteOrder.BIG_ENDIAN);
    private static final MethodHandle SOCKET =
            Native.linkWithErrno("socket", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT));
    private static final MethodHandle SENDTO = Native.linkWithErrno(
            "sendto", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle RECVFROM = Native.linkWithErrno(
            "recvfrom", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, ADDRESS));
    private static final MethodHandle POLL =
            Native.linkWithErrno("poll", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT));
    private static final MethodHandle CLOSE = Native.linkWithErrno("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    /**
     * A received frame.
     *
     * @param index of the interface; 0 if the frame was no broadcast there, as one of an unknown VLAN is not
     * @param sender its MAC address
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Frame(int index, String sender, byte[] payload) {}

    private final int descriptor;

    /** Opens a socket that receives the frames of one type, from all interfaces. */
    PacketSocket(int etherType) throws IOException {
        int protocol = Short.toUnsignedInt(
                ByteOrder.nativeOrder() == ByteOrder.BIG_ENDIAN
                        ? (short) etherType
                        : Short.reverseBytes((short) etherType));
        long result = Native.call((_, errno) ->
                (int) SOCKET.invokeExact(errno, AF_PACKET, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, protocol));
        if (result < 0) {
            throw new IOException(Native.describe(result));
        }
        descriptor = (int) result;
    }

    /** Sends a frame. A failure counts as a loss. */
    void broadcast(int index, int etherType, byte[] payload) {
        Native.callRestarting((arena, errno) -> {
            var to = arena.allocate(ADDRESS_BYTES, Integer.BYTES);
            to.set(JAVA_SHORT, 0, (short) AF_PACKET);
            to.set(NETWORK_SHORT, PROTOCOL, (short) etherType);
            to.set(JAVA_INT, INTERFACE, index);
            to.set(JAVA_BYTE, HARDWARE_LENGTH, (byte) HARDWARE_BYTES);
            to.asSlice(HARDWARE, HARDWARE_BYTES).fill((byte) -1);
            var bytes = arena.allocateFrom(JAVA_BYTE, payload);
            return (long) SENDTO.invokeExact(errno, descriptor, bytes, bytes.byteSize(), 0, to, ADDRESS_BYTES);
        });
    }

    /** Waits until a frame has arrived, the timeout has passed, or a signal interrupts the wait. */
    void await(int timeoutMillis) {
        Native.call((arena, errno) -> {
            var request = arena.allocate(Long.BYTES, Integer.BYTES);
            request.set(JAVA_INT, 0, descriptor);
            request.set(JAVA_SHORT, Integer.BYTES, POLLIN);
            return (int) POLL.invokeExact(errno, request, 1L, timeoutMillis);
        });
    }

    /** Returns the next frame that has arrived. Never blocks. */
    Optional<Frame> receive() {
        var frame = new AtomicReference<Frame>();
        Native.callRestarting((arena, errno) -> {
            var bytes = arena.allocate(MAX_PAYLOAD_BYTES);
            var from = arena.allocate(ADDRESS_BYTES, Integer.BYTES);
            var size = arena.allocateFrom(JAVA_INT, ADDRESS_BYTES);
            long length = (long) RECVFROM.invokeExact(errno, descriptor, bytes, bytes.byteSize(), 0, from, size);
            if (length >= 0) {
                var sender = from.asSlice(HARDWARE, HARDWARE_BYTES).toArray(JAVA_BYTE);
                frame.set(new Frame(
                        from.get(JAVA_BYTE, PACKET_TYPE) == PACKET_BROADCAST ? from.get(JAVA_INT, INTERFACE) : 0,
                        HexFormat.ofDelimiter(":").formatHex(sender),
                        bytes.asSlice(0, length).toArray(JAVA_BYTE)));
            }
            return length;
        });
        return Optional.ofNullable(frame.get());
    }

    @Override
    public void close() {
        Native.call((_, errno) -> (int) CLOSE.invokeExact(errno, descriptor));
    }
}
