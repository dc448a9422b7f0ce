package org.quorate.firewall.rules;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.quorate.filter.GuestPort;
import org.quorate.firewall.rules.Rule.Action;

/** The rules of one guest. Immutable. */
final class GuestRules {
    private final boolean enabled;
    private final boolean macFilter;
    private final boolean ipFilter;
    private final boolean neighborDiscovery;
    private final boolean router;
    private final boolean dhcp;
    private final Names names;
    private final List<Rule> rules = new ArrayList<>();

    GuestRules(ClusterFile cluster, String content, Site site, Problems problems) {
        var document = problems.parse(content);
        document.groups()
                .forEach(group -> problems.note(
                        group.line(), "a group has no effect in a guest's file", "move it to cluster.fw"));
        names = new Names(document, cluster.names(), problems);
        var options = new Options(document, problems);
        enabled = options.enable(false) && cluster.enabled();
        macFilter = options.flag("macfilter", true);
        ipFilter = options.flag("ipfilter", false);
        neighborDiscovery = options.flag("ndp", true);
        router = options.flag("radv", false);
        dhcp = options.flag("dhcp", true);
        var logIn = options.level("log_level_in");
        rules.add(Rule.blacklist(cluster.blacklist(), logIn));
        rules.addAll(
                new RuleReader(RuleReader.Context.GUEST, names, cluster.groups(), new TrafficParser(site), problems)
                        .read(document.rules()));
        rules.add(Rule.policy(true, options.policy("policy_in", Action.DROP), logIn));
        rules.add(Rule.policy(false, options.policy("policy_out", Action.ACCEPT), options.level("log_level_out")));
        options.finish();
        document.options().stream()
                .filter(option -> option.name().matches("policy_(in|out)")
                        && option.value().equalsIgnoreCase("REJECT"))
                .forEach(option -> RuleReader.noteReject(problems, option.line()));
    }

    boolean enabled() {
        return enabled;
    }

    /** Adds the chains of one interface. */
    void write(Script script, long guest, GuestPort port) {
        var net = "net" + port.index();
        var in = "guest-" + guest + "-" + net + "-in";
        var out = "guest-" + guest + "-" + net + "-out";
        script.add("prerouting", "iifname \"" + port.device() + "\" goto " + out);
        script.add("postrouting", "oifname \"" + port.device() + "\" goto " + in);

        var sources = permittedSources(port);
        if (macFilter) {
            script.add(
                    out,
                    "ether saddr != " + port.mac() + " counter drop comment \"macfilter\"",
                    "meta protocol arp arp saddr ether != " + port.mac() + " counter drop comment \"macfilter\"");
        }
        sources.ifPresent(permitted -> script.add(
                out,
                "meta protocol arp arp saddr ip != "
                        + script.set(permitted.plus(literal("0.0.0.0")).ofVersion(4))
                        + " counter drop comment \"ipfilter\""));
        // QEMU announces a migrated VM to the switches with RARP.
        script.add(out, "meta protocol 0x8035 accept");
        for (var chain : List.of(in, out)) {
            script.add(chain, "meta protocol arp accept", "meta protocol != { ip, ip6 } drop");
        }
        if (dhcp) {
            script.add(out, "meta protocol ip ip saddr 0.0.0.0 udp sport 68 udp dport 67 accept");
        }
        sources.ifPresent(permitted -> {
            script.dropOtherSources(out, 4, permitted);
            script.dropOtherSources(out, 6, permitted.plus(literal("::")));
        });
        if (dhcp) {
            script.add(out, "udp sport . udp dport { 68 . 67, 546 . 547 } accept");
            script.add(in, "udp sport . udp dport { 67 . 68, 547 . 546 } accept");
        }
        script.add(out, "meta protocol ip6 " + Script.ROUTER_ADVERTISEMENT + (router ? " accept" : " drop"));
        if (neighborDiscovery) {
            script.add(out, "meta protocol ip6 " + Script.NEIGHBOR_DISCOVERY);
            script.add(
                    in,
                    "meta protocol ip6 " + Script.NEIGHBOR_DISCOVERY,
                    "meta protocol ip6 " + Script.ROUTER_ADVERTISEMENT + " accept");
        }
        script.add(in, Script.CONNECTIONS);
        script.add(out, Script.CONNECTIONS);
        rules.stream()
                .filter(rule -> rule.device().isEmpty() || rule.device().equals(net))
                .forEach(rule -> script.add(rule.inbound() ? in : out, rule.on("")));
    }

    /** Returns the source addresses that the guest may use; empty if they are not restricted. */
    private Optional<Addresses> permittedSources(GuestPort port) {
        var listed = names.set("ipfilter-net" + port.index());
        if (listed.isEmpty() && !ipFilter) {
            return Optional.empty();
        }
        var mac = HexFormat.ofDelimiter(":").parseHex(port.mac());
        var linkLocal = literal("fe80::%02x%02x:%02xff:fe%02x:%02x%02x"
                .formatted((byte) (mac[0] ^ 2), mac[1], mac[2], mac[3], mac[4], mac[5]));
        var configured = Addresses.union(
                port.addresses().stream().map(GuestRules::literal).toList());
        return Optional.of(listed.orElse(Addresses.NONE).plus(configured).plus(linkLocal));
    }

    private static Addresses literal(String address) {
        return Addresses.of(InetAddress.ofLiteral(address));
    }
}
