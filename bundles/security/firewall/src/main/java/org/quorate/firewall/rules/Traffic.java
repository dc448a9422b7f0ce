package org.quorate.firewall.rules;

import java.util.List;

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

    /** Returns whether a TCP connection to a port matches, from a source port that no rule names. */
    boolean matchesConnection(int port) {
        return (protocol == ANY || protocol == TCP) && includes(ports, port) && includes(sourcePorts, 49999);
    }

    private static boolean includes(List<Ports> ranges, int port) {
        return ranges.isEmpty() || ranges.stream().anyMatch(range -> range.first <= port && port <= range.last);
    }
}
