package org.quorate.firewall.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.firewall.rules.Traffic.Ports;

/** Generates the rules that the cluster itself needs. */
final class ClusterRules {
    private static final Ports TRANSFERS = new Ports(60000, 60050);
    private static final Ports NETWORK_CHECK = Ports.of(5412);
    private static final Ports CATCH_UP = Ports.of(60050);
    private static final int DEFAULT_API_PORT = 8006;

    private ClusterRules() {}

    /** Returns the rules for the traffic of the configured nodes, which precede all others. */
    static List<Rule> members(Site site) {
        var rules = new ArrayList<Rule>();
        for (var link : site.links()) {
            var traffic = Traffic.of(Traffic.UDP, List.of(Ports.of(link.port()), NETWORK_CHECK));
            rules.add(Rule.acceptFrom("cluster link", link.nodes(), traffic));
            // Any destination, for multicast and broadcast.
            rules.add(new Rule(
                    "cluster link",
                    false,
                    Rule.Action.ACCEPT,
                    "",
                    Addresses.of(link.local()),
                    Addresses.ANY,
                    traffic,
                    Rule.LogLevel.NOLOG));
        }
        both(
                rules,
                "cluster nodes",
                site.nodes(),
                Traffic.of(
                        Traffic.TCP,
                        Stream.concat(api(site).stream(), Stream.of(TRANSFERS)).toList()));
        both(rules, "multicast membership", Addresses.ANY, Traffic.of(Traffic.IGMP, List.of()));
        site.deviceServerPorts()
                .forEach(port -> rules.add(
                        Rule.acceptTo("QDevice", Addresses.ANY, Traffic.of(Traffic.TCP, List.of(Ports.of(port))))));
        return rules;
    }

    /** Returns the rules for addresses that corosync.conf does not list. Only the blacklist precedes them. */
    static List<Rule> neighbors(Site site, Addresses localNetwork) {
        var rules = new ArrayList<Rule>();
        both(rules, "join", localNetwork, Traffic.of(Traffic.TCP, api(site)));
        both(rules, "migration", localNetwork, Traffic.of(Traffic.TCP, List.of(TRANSFERS)));
        both(
                rules,
                "network check",
                site.attached().plus(localNetwork),
                Traffic.of(Traffic.UDP, List.of(NETWORK_CHECK)));
        // A node that has missed a move has other addresses than the cluster expects. The exchange needs the cluster
        // key.
        both(rules, "outdated nodes", site.attached(), Traffic.of(Traffic.TCP, List.of(CATCH_UP)));
        for (var network : site.migrationNetworks()) {
            try {
                both(rules, "migration", Addresses.parse(network), Traffic.of(Traffic.TCP, List.of(TRANSFERS)));
            } catch (InvalidLine _) {
                // A migration cannot use this network either, and reports it.
            }
        }
        return rules;
    }

    /** Returns the rules for administrators, which follow the users' rules. */
    static List<Rule> management(Site site, Addresses management, Addresses localNetwork) {
        var ports = new ArrayList<>(List.of(Ports.of(3128), new Ports(5900, 5999)));
        site.loginPorts().forEach(port -> ports.add(Ports.of(port)));
        var outbound = Traffic.of(Traffic.TCP, List.copyOf(ports));
        ports.add(TRANSFERS);
        return List.of(
                Rule.acceptFrom("management", management.plus(site.nodes()), Traffic.of(Traffic.TCP, ports)),
                Rule.acceptTo("management", localNetwork.plus(site.nodes()), outbound));
    }

    private static List<Ports> api(Site site) {
        return Stream.concat(Stream.of(DEFAULT_API_PORT), site.apiPorts().stream())
                .distinct()
                .map(Ports::of)
                .toList();
    }

    private static void both(List<Rule> rules, String origin, Addresses remote, Traffic traffic) {
        rules.add(Rule.acceptFrom(origin, remote, traffic));
        rules.add(Rule.acceptTo(origin, remote, traffic));
    }
}
