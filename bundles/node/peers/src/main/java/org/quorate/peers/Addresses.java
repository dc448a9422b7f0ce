package org.quorate.peers;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.stream.Stream;

/** Selects the address on which this node accepts a connection. */
final class Addresses {
    private Addresses() {}

    /** Selects among the cluster address, which is preferred, and the addresses of this machine. */
    static InetAddress select(String clusterAddress, String network) throws IOException {
        if (clusterAddress.isEmpty()) {
            throw new IOException("it has no address in corosync.conf");
        }
        var own = InetAddress.getByName(clusterAddress);
        if (network.isEmpty()) {
            return own;
        }
        var others = NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses);
        return within(network, Stream.concat(Stream.of(own), others).toList());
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
