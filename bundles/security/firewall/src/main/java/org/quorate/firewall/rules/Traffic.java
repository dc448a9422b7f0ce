package org.quorate.firewall.rules;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Selects packets by protocol, ports and ICMP type.
 *
 * @param protocol the IP protocol number, or {@link #ANY}
 * @param sourcePorts empty for all
 * @param ports the destination ports; empty for all
 * @param icmpType or {@link #ANY}
 * @param icmpCode or {@link #ANY}
 */
record Traffic(int protocol, List<Ports> sourcePorts, List<Ports> ports, int icmpType, int icmpCode) {
    static final int ANY = -1;
    static final int ICMP = 1;
    static final int IGMP = 2;
    static final int TCP = 6;
    static final int UDP = 17;
    static final int ICMPV6 = 58;
    private static final Set<Integer> WITH_PORTS = Set.of(TCP, UDP, 33, 132, 136);
    static final Traffic ALL = of(ANY, List.of());

    /** A range of ports, inclusive. */
    record Ports(int first, int last) {
        static Ports of(int port) {
            return new Ports(port, port);
        }

        @Override
        public String toString() {
            return first == last ? Integer.toString(first) : first + "-" + last;
        }
    }

    static Traffic of(int protocol, List<Ports> ports) {
        return new Traffic(protocol, List.of(), ports, ANY, ANY);
    }

    /** Returns whether ports are selected without a protocol that has them. */
    boolean hasImpossiblePorts() {
        return !(sourcePorts.isEmpty() && ports.isEmpty()) && !WITH_PORTS.contains(protocol);
    }

    /** Returns the packets that both select; empty if there are none. */
    Optional<Traffic> intersect(Traffic other) {
        if (differ(protocol, other.protocol) || differ(icmpType, other.icmpType) || differ(icmpCode, other.icmpCode)) {
            return Optional.empty();
        }
        return common(sourcePorts, other.sourcePorts)
                .flatMap(from -> common(ports, other.ports)
                        .map(to -> new Traffic(
                                Math.max(protocol, other.protocol),
                                from,
                                to,
                                Math.max(icmpType, other.icmpType),
                                Math.max(icmpCode, other.icmpCode))))
                .filter(both -> !both.hasImpossiblePorts());
    }

    private static boolean differ(int left, int right) {
        return left != ANY && right != ANY && left != right;
    }

    private static Optional<List<Ports>> common(List<Ports> left, List<Ports> right) {
        if (left.isEmpty() || right.isEmpty()) {
            return Optional.of(left.isEmpty() ? right : left);
        }
        var ranges = left.stream()
                .flatMap(one -> right.stream()
                        .map(other -> new Ports(Math.max(one.first, other.first), Math.min(one.last, other.last))))
                .filter(range -> range.first <= range.last)
                .toList();
        return ranges.isEmpty() ? Optional.empty() : Optional.of(ranges);
    }

    /** Returns whether a TCP connection to a port matches, from a source port that no rule names. */
    boolean matchesConnection(int port) {
        return (protocol == ANY || protocol == TCP) && includes(ports, port) && includes(sourcePorts, 49999);
    }

    private static boolean includes(List<Ports> ranges, int port) {
        return ranges.isEmpty() || ranges.stream().anyMatch(range -> range.first <= port && port <= range.last);
    }
}
