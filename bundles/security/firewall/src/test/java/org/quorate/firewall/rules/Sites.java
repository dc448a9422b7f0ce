package org.quorate.firewall.rules;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;

/** A node at 10.0.0.1, with a peer at 10.0.0.2 and a second link. */
public final class Sites {
    public static final String ENABLED = "[OPTIONS]\nenable: 1\n";

    private Sites() {}

    public static InetAddress ip(String literal) {
        return InetAddress.ofLiteral(literal);
    }

    public static Site withPeer(String peer) {
        var network = Addresses.network(ip("10.0.0.0"), 24);
        return new Site(
                "n1",
                List.of(link("10.0.0.1", peer, 5405), link("fd00::1", "fd00::2", 6000)),
                network,
                network,
                List.of(),
                List.of(5403),
                List.of(8443),
                List.of(),
                Map.of("domain", 53),
                Map.of("etherip", 97));
    }

    public static Site site() {
        return withPeer("10.0.0.2");
    }

    private static Site.Link link(String local, String peer, int port) {
        return new Site.Link(ip(local), port, Addresses.of(ip(local)).plus(Addresses.of(ip(peer))));
    }
}
