package org.quorate.transport.session;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;

/** Finds out whether an address is configured on this host. */
final class HostAddresses {
    private HostAddresses() {}

    /** Returns true only if the address itself is the obstacle, and not a lack of ports or file descriptors. */
    static boolean isMissing(InetAddress address) {
        return !canBind(new InetSocketAddress(address, 0)) && canBind(new InetSocketAddress(0));
    }

    private static boolean canBind(InetSocketAddress address) {
        try (var channel = DatagramChannel.open()) {
            channel.bind(address);
            return true;
        } catch (IOException | UnsupportedAddressTypeException _) {
            return false;
        }
    }

    /** Returns the message for a missing address. */
    static String problem(int link, InetSocketAddress address) {
        return "link " + link + ": address " + address.getAddress().getHostAddress()
                + " is not configured on this host; bring its interface up, or correct ring" + link + "_addr";
    }
}
