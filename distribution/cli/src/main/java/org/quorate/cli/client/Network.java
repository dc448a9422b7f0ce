package org.quorate.cli.client;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.quorate.config.LocalAddresses;
import org.quorate.config.LocalAddresses.InterfaceAddress;

/**
 * A network as people write it: {@code 10.0.0.0/24}, or an address in it, and then it is as large as that of the interface there.
 *
 * @param length bits; -1 if none are given
 */
record Network(InetAddress address, int length) {
    private static final Pattern TEXT = Pattern.compile("([0-9A-Fa-f.:]+)(?:/([0-9]{1,3}))?");
    private static final int OF_INTERFACE = -1;

    static Optional<Network> of(String text) {
        var parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            var address = InetAddress.ofLiteral(parts.group(1));
            int length = parts.group(2) == null ? OF_INTERFACE : Integer.parseInt(parts.group(2));
            return Optional.of(new Network(address, length))
                    .filter(_ -> length <= address.getAddress().length * Byte.SIZE);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Addresses of a machine in it, the one that was written first. */
    List<InetAddress> of(LocalAddresses machine) {
        return machine.interfaces().stream()
                .filter(this::contains)
                .map(InterfaceAddress::address)
                .distinct()
                .sorted(Comparator.comparing(own -> !own.equals(address)))
                .toList();
    }

    private boolean contains(InterfaceAddress own) {
        int bits = address.getAddress().length * Byte.SIZE;
        int host = bits - (length == OF_INTERFACE ? own.prefixLength() : length);
        return own.address().getAddress().length * Byte.SIZE == bits
                && prefix(own.address(), host).equals(prefix(address, host));
    }

    private static BigInteger prefix(InetAddress address, int host) {
        return new BigInteger(1, address.getAddress()).shiftRight(host);
    }
}
