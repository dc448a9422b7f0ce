package org.quorate.peers;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.config.KnownNodes;

/** Selects the address on which this node accepts a connection. */
final class Addresses {
    private Addresses() {}

    /** Prefers the management address, then the links. Only release 0.2.0 names no network, and it expects the first link. */
    static InetAddress select(KnownNodes nodes, String network) throws IOException {
        var links = nodes.members().local().addresses().values().stream()
                .map(InetSocketAddress::getAddress)
                .toList();
        if (network.isEmpty()) {
            return links.getFirst();
        }
        var others = NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses);
        var candidates = Stream.of(Stream.of(nodes.managementAddress()), links.stream(), others);
        return within(network, candidates.flatMap(addresses -> addresses).toList());
    }

    static InetAddress within(String network, List<InetAddress> candidates) throws IOException {
        var parts = network.split("/", -1);
        byte[] base;
        int hostBits;
        try {
            base = InetAddress.ofLiteral(parts[0]).getAddress();
            hostBits = parts.length == 2 ? base.length * Byte.SIZE - Integer.parseUnsignedInt(parts[1]) : -1;
        } catch (IllegalArgumentException _) {
            throw invalid(network);
        }
        if (hostBits < 0) {
            throw invalid(network);
        }
        return candidates.stream()
                .filter(address -> address.getAddress().length == base.length)
                .filter(address -> new BigInteger(1, address.getAddress())
                                .xor(new BigInteger(1, base))
                                .bitLength()
                        <= hostBits)
                .findFirst()
                .orElseThrow(() -> new IOException(
                        "it has no address in " + network + "; give it one, or choose another network"));
    }

    private static IOException invalid(String network) {
        return new IOException("'" + network + "' is not a network; use the form 10.1.2.0/24");
    }
}
