package org.quorate.config.readdress;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses and compares IP addresses without a name server. */
final class IpAddresses {
    /** The JDK also accepts {@code 10.1} and {@code 010.0.0.1}, which are typing errors or mean another address to C programs. */
    private static final Pattern COMPLETE =
            Pattern.compile("(0|[1-9][0-9]{0,2})(\\.(0|[1-9][0-9]{0,2})){3}|[0-9a-fA-F]*:[0-9a-fA-F:]+");

    private IpAddresses() {}

    static Optional<InetAddress> parse(String text) {
        try {
            return COMPLETE.matcher(text).matches() ? Optional.of(InetAddress.ofLiteral(text)) : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    static boolean isInNetwork(InetAddress address, InetAddress base, int prefixBits) {
        byte[] bytes = address.getAddress();
        return bytes.length == base.getAddress().length
                && new BigInteger(1, bytes)
                                .xor(new BigInteger(1, base.getAddress()))
                                .bitLength()
                        <= bytes.length * Byte.SIZE - prefixBits;
    }
}
