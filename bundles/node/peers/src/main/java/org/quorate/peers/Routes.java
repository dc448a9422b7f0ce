package org.quorate.peers;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The addresses at which a node can be reached.
 *
 * @param management the address that it has published; empty if it has none
 * @param links its addresses in the ring, by link number
 */
record Routes(String node, String management, SortedMap<Integer, InetSocketAddress> links) {
    /** Returns each address as a network, in the order of preference. The ring prefers its first link, so that one is last. */
    List<String> networks() {
        return Stream.concat(
                        Stream.of(management).filter(address -> !address.isEmpty()),
                        links.reversed().values().stream().map(link -> text(link.getAddress())))
                .map(address -> address + (address.contains(":") ? "/128" : "/32"))
                .distinct()
                .toList();
    }

    /**
     * Explains why a connection uses a link of the ring; empty if it does not.
     *
     * @param isFallback whether the management address was tried first, and failed
     */
    Optional<String> notice(InetAddress remote, boolean isFallback) {
        return links.entrySet().stream()
                .filter(link -> link.getValue().getAddress().equals(remote))
                .findFirst()
                .map(link -> "this transfer uses cluster link " + link.getKey() + " (" + text(remote)
                        + ") and can delay the ring"
                        + (isFallback
                                ? ", because node " + node + " is unreachable at " + management
                                        + "; check that network and the firewall"
                                : "; to avoid that, name another network in datacenter.cfg"));
    }

    static String text(InetAddress address) {
        return address.getHostAddress().replaceFirst("%.*", "");
    }
}
