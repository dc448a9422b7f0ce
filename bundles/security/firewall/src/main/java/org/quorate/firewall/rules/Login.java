package org.quorate.firewall.rules;

import java.net.InetAddress;

/**
 * An administrator's TCP connection to this node.
 *
 * @param device the interface that has the local address
 */
public record Login(InetAddress client, InetAddress local, int port, String device) {
    @Override
    public String toString() {
        return client.getHostAddress() + " (port " + port + ")";
    }
}
