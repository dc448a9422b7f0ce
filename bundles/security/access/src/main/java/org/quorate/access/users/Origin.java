package org.quorate.access.users;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Who wants to log in, from where.
 *
 * @param user null: everybody
 * @param place an address, of IPv6 only its network, as whoever has one has all in it; null: everywhere
 */
record Origin(@Nullable String user, @Nullable String place) {
    private static final int NETWORK_BYTES = 8;

    static Origin of(String user, String from) {
        return new Origin(user, place(from));
    }

    private static String place(String from) {
        try {
            var address = InetAddress.ofLiteral(from);
            return address instanceof Inet6Address
                    ? HexFormat.of().formatHex(Arrays.copyOf(address.getAddress(), NETWORK_BYTES))
                    : from;
        } catch (IllegalArgumentException e) {
            return from; // what it is instead does not matter
        }
    }

    Origin everywhere() {
        return new Origin(user, null);
    }

    Origin everybody() {
        return new Origin(null, place);
    }
}
