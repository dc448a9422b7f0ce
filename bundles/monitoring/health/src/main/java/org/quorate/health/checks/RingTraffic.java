package org.quorate.health.checks;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.pve.formats.StorageDefinition;

/**
 * Finds the bulk traffic of a node that shares a network with the ring. A standby link may share its network.
 *
 * @param active by number: the node's networks of the links that carry the ring while all links work
 * @param local the node's addresses on all links
 * @param management the node's management address
 */
record RingTraffic(SortedMap<Integer, Subnet> active, List<InetAddress> local, InetAddress management) {
    private static final List<String> SERVER_KEYS = List.of("server", "server2", "portal", "monhost");

    /** {@code [ADDRESS]}, or a name or an IPv4 address; each with an optional port. */
    private static final Pattern HOST_AND_PORT = Pattern.compile("^(?:\\[([^]]+)](?::[0-9]+)?|([^:]+):[0-9]+)$");

    /**
     * Reports transfers between nodes.
     *
     * @param kinds what the node transfers, such as "migration"; the first is also the option that selects the network
     * @param network the network that {@code datacenter.cfg} names for them
     */
    List<Finding> ofTransfers(List<String> kinds, Optional<Subnet> network) {
        var findings = new ArrayList<Finding>();
        active.forEach((link, subnet) -> {
            if (!kinds.isEmpty()
                    && network.map(named -> named.contains(subnet.address())).orElse(subnet.contains(management))) {
                findings.add(finding(
                        String.join(" and ", kinds),
                        link,
                        subnet,
                        "name another network in datacenter.cfg, as in '" + kinds.getFirst()
                                + ": secure,network=CIDR'"));
            }
        });
        return findings;
    }

    /** Reports the storages whose servers are on an active link's network. */
    List<Finding> ofStorages(List<StorageDefinition> storages, Function<String, List<InetAddress>> resolver) {
        var findings = new ArrayList<Finding>();
        active.forEach((link, subnet) -> storages.stream()
                .filter(storage -> servers(storage)
                        .flatMap(host -> resolver.apply(host).stream())
                        .anyMatch(subnet::contains))
                .forEach(storage -> findings.add(finding(
                        "the storage '" + storage.id() + "'",
                        link,
                        subnet,
                        "reach the storage through another network"))));
        return findings;
    }

    private static Stream<String> servers(StorageDefinition storage) {
        return SERVER_KEYS.stream()
                .map(key -> storage.section().properties().getOrDefault(key, ""))
                .flatMap(Pattern.compile("[\\s,;]+")::splitAsStream)
                .filter(server -> !server.isEmpty())
                .map(server -> HOST_AND_PORT.matcher(server).replaceFirst("$1$2"));
    }

    private Finding finding(String traffic, int link, Subnet subnet, String remedy) {
        boolean onlyNetwork = subnet.contains(management) && local.stream().allMatch(subnet::contains);
        return Finding.ofCluster(
                onlyNetwork ? Severity.INFO : Severity.WARNING,
                "link " + link + " shares the network " + subnet + " with " + traffic
                        + ", so heavy traffic can delay the ring",
                onlyNetwork
                        ? "if possible, add a link on a dedicated network, with the highest knet_link_priority"
                        : remedy + "; or give a link on a dedicated network the highest knet_link_priority");
    }
}
