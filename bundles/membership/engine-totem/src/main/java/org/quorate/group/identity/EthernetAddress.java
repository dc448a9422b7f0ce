package org.quorate.group.identity;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An IP address of this machine on an Ethernet interface.
 *
 * @param index of the interface
 * @param hardware the interface's MAC address
 */
@SuppressWarnings("ArrayRecordComponent")
record EthernetAddress(InetAddress address, int index, byte[] hardware) {
    static final int ARP_TYPE = 0x0806;

    private static final int ARP_BYTES = 28;
    private static final short ARP_ETHERNET = 1;
    private static final short ARP_IPV4 = 0x0800;
    private static final short ARP_REQUEST = 1;

    /** Returns the addresses of all Ethernet interfaces of this machine. */
    static List<EthernetAddress> all() {
        try {
            return NetworkInterface.networkInterfaces()
                    .filter(device -> device.inetAddresses().findAny().isPresent())
                    .flatMap(EthernetAddress::of)
                    .toList();
        } catch (SocketException _) {
            return List.of(); // the caller asks again
        }
    }

    private static Stream<EthernetAddress> of(NetworkInterface device) {
        try {
            var hardware = device.getHardwareAddress();
            return device.isLoopback() || hardware == null || hardware.length != PacketSocket.HARDWARE_BYTES
                    ? Stream.empty()
                    : device.inetAddresses().map(address -> new EthernetAddress(address, device.getIndex(), hardware));
        } catch (SocketException _) {
            return Stream.empty(); // removed meanwhile
        }
    }

    /** Returns the ARP announcement of RFC 5227, section 2.3, or nothing for an IPv6 address. */
    Optional<byte[]> announcement() {
        if (!(address instanceof Inet4Address ip)) {
            return Optional.empty();
        }
        return Optional.of(ByteBuffer.allocate(ARP_BYTES)
                .putShort(ARP_ETHERNET)
                .putShort(ARP_IPV4)
                .put((byte) hardware.length)
                .put((byte) ip.getAddress().length)
                .putShort(ARP_REQUEST)
                .put(hardware)
                .put(ip.getAddress())
                .put(new byte[hardware.length])
                .put(ip.getAddress())
                .array());
    }
}
