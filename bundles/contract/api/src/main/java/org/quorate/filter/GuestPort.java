package org.quorate.filter;

import java.net.InetAddress;
import java.util.List;

/**
 * The host's end of a guest's network interface.
 *
 * @param index the N of {@code netN}
 * @param device the name of the bridge port
 * @param mac the MAC address of the guest's end
 * @param addresses the IP addresses that the configuration assigns to the guest, without prefix lengths
 */
public record GuestPort(int index, String device, String mac, List<String> addresses) {
    /** Rejects malformed names and addresses. */
    public GuestPort {
        addresses = List.copyOf(addresses);
        if (index < 0 || !device.matches("\\w[\\w.-]{0,14}") || !mac.matches("\\p{XDigit}{2}(:\\p{XDigit}{2}){5}")) {
            throw new IllegalArgumentException("net" + index + " needs a valid interface name and MAC address");
        }
        addresses.forEach(InetAddress::ofLiteral);
    }
}
