package org.quorate.firewall.rules;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the compiler needs to know about a node and its cluster.
 *
 * @param localNetwork the networks of the node's management address and of its first link
 * @param attached the networks of all interfaces
 * @param migrationNetworks from datacenter.cfg, not validated
 * @param deviceServerPorts the TCP port of the QNetd server, if there is one
 * @param apiPorts the TCP port of the REST API, if the node serves it
 * @param shellPorts the TCP port of the node's shell, if it has one
 * @param services the ports by service name
 * @param protocols the IP protocol numbers by name
 */
public record Site(
        String node,
        List<Link> links,
        Addresses localNetwork,
        Addresses attached,
        List<String> migrationNetworks,
        List<Integer> deviceServerPorts,
        List<Integer> apiPorts,
        List<Integer> shellPorts,
        Map<String, Integer> services,
        Map<String, Integer> protocols) {
    /**
     * A link of the cluster.
     *
     * @param nodes the addresses of all nodes, including this one, which receives its own multicast
     */
    public record Link(InetAddress local, int port, Addresses nodes) {}

    /** Returns the addresses of all nodes on all links. */
    public Addresses nodes() {
        return Addresses.union(links.stream().map(Link::nodes).toList());
    }

    /** Returns the ports through which an administrator reaches the node. */
    public List<Integer> loginPorts() {
        return Stream.of(List.of(22, 8006), apiPorts, shellPorts)
                .flatMap(List::stream)
                .distinct()
                .toList();
    }
}
