package org.quorate.health.checks;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/** An address with the length of its network prefix. */
record Subnet(InetAddress address, int length) {
    /** Parses {@code ADDRESS/LENGTH}; empty if the text has another form. */
    static Optional<Subnet> parse(String text) {
        var parts = text.split("/", -1);
        return parts.length == 2 && parts[1].matches("[0-9]{1,3}")
                ? literal(parts[0])
                        .map(address -> new Subnet(address, Integer.parseInt(parts[1])))
                        .filter(subnet -> subnet.length() <= subnet.bits())
                : Optional.empty();
    }

    /** Parses an IP address; empty for a host name. */
    static Optional<InetAddress> literal(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    boolean contains(InetAddress other) {
        return other.getAddress().length == address.getAddress().length
                && prefix(other).equals(prefix(address));
    }

    private int bits() {
        return Byte.SIZE * address.getAddress().length;
    }

    private BigInteger prefix(InetAddress of) {
        return new BigInteger(1, of.getAddress()).shiftRight(bits() - length);
    }

    /** Returns the network in CIDR notation. */
    @Override
    public String toString() {
        var bytes = address.getAddress();
        for (int bit = length; bit < bits(); bit++) {
            bytes[bit / Byte.SIZE] &= (byte) ~(0x80 >> (bit % Byte.SIZE));
        }
        try {
            return InetAddress.getByAddress(bytes).getHostAddress() + "/" + length;
        } catch (UnknownHostException e) {
            throw new AssertionError("the length is that of an address", e);
        }
    }
}
