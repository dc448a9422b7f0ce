package org.quorate.firewall.rules;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.firewall.rules.Rule.Action;
import org.quorate.firewall.rules.Rule.LogLevel;

/** Writes one nftables table. It receives only numbers, constants and validated interface names, never text from a file. */
final class Script {
    /** Neighbor discovery without router advertisements, and multicast listener discovery, on which it depends. */
    static final String NEIGHBOR_DISCOVERY = "icmpv6 type { 130, 131, 132, 133, 135, 136, 143 } accept";

    static final String ROUTER_ADVERTISEMENT = "icmpv6 type 134";
    static final String CONNECTIONS = "ct state vmap { established : accept, related : accept, invalid : drop }";

    private static final int MAX_INLINE_RANGES = 8;

    private final boolean bridge;
    private final String logLimit;
    private final Map<List<Addresses.Range>, String> sets = new LinkedHashMap<>();
    private final Map<String, List<String>> chains = new LinkedHashMap<>();

    Script(boolean bridge, String logLimit) {
        this.bridge = bridge;
        this.logLimit = logLimit;
    }

    /** Returns the IP versions that a rule can match. */
    static List<Integer> versions(Rule rule) {
        return Stream.of(4, 6)
                .filter(version -> !rule.source().ofVersion(version).isEmpty()
                        && !rule.destination().ofVersion(version).isEmpty())
                .filter(version -> rule.traffic().protocol() != (version == 4 ? Traffic.ICMPV6 : Traffic.ICMP))
                .toList();
    }

    void add(String chain, String... statements) {
        chains.computeIfAbsent(chain, _ -> new ArrayList<>()).addAll(List.of(statements));
    }

    void add(String chain, Rule rule) {
        var matches = new ArrayList<String>();
        if (rule.source().equals(Addresses.ANY) && rule.destination().equals(Addresses.ANY)) {
            matches.add("");
        } else {
            versions(rule)
                    .forEach(version -> matches.add(family(version)
                            + match(version, "saddr", rule.source())
                            + match(version, "daddr", rule.destination())));
        }
        var device =
                rule.device().isEmpty() ? "" : (rule.inbound() ? "iifname" : "oifname") + " \"" + rule.device() + "\" ";
        for (var addresses : matches) {
            var match = device + addresses + match(rule.traffic());
            if (rule.log() != LogLevel.NOLOG) {
                var level = rule.log() == LogLevel.WARNING
                        ? "warn"
                        : rule.log().name().toLowerCase(Locale.ROOT);
                add(
                        chain,
                        (match + logLimit + " log prefix \"quorate " + chain + " " + rule.origin() + " " + rule.action()
                                        + ": \" level " + level)
                                .strip());
            }
            add(chain, match + "counter " + verdict(rule) + " comment \"" + rule.origin() + "\"");
        }
    }

    /** Drops the packets of one IP version whose source is not in a set. */
    void dropOtherSources(String chain, int version, Addresses permitted) {
        var ranges = permitted.ofVersion(version);
        add(
                chain,
                family(version) + (ranges.isEmpty() ? "" : header(version) + " saddr != " + set(ranges) + " ")
                        + "counter drop comment \"ipfilter\"");
    }

    private String verdict(Rule rule) {
        // A bridge cannot reject a leaving frame, and its reply to an entering one is untracked, so the rules would
        // drop it.
        if (rule.action() != Action.REJECT || bridge) {
            return rule.action() == Action.ACCEPT ? "accept" : "drop";
        }
        if (!chains.containsKey("refuse")) {
            add(
                    "refuse",
                    "meta pkttype { broadcast, multicast } drop",
                    "meta l4proto tcp reject with tcp reset",
                    "reject with icmpx type port-unreachable",
                    "drop");
        }
        return "goto refuse";
    }

    /** On a bridge, the frame's own type would not match behind a VLAN tag. */
    private String family(int version) {
        return bridge ? "meta protocol " + header(version) + " " : "";
    }

    private static String header(int version) {
        return version == 4 ? "ip" : "ip6";
    }

    private String match(int version, String field, Addresses addresses) {
        return addresses.equals(Addresses.ANY)
                ? ""
                : header(version) + " " + field + " " + set(addresses.ofVersion(version)) + " ";
    }

    private static String match(Traffic traffic) {
        var icmp = traffic.protocol() == Traffic.ICMP ? "icmp" : "icmpv6";
        var protocol = switch (traffic.protocol()) {
            case Traffic.ANY -> "";
            case Traffic.TCP -> "meta l4proto tcp ";
            case Traffic.UDP -> "meta l4proto udp ";
            default -> "meta l4proto " + traffic.protocol() + " ";
        };
        return protocol
                + (traffic.sourcePorts().isEmpty() ? "" : "th sport " + list(traffic.sourcePorts()) + " ")
                + (traffic.ports().isEmpty() ? "" : "th dport " + list(traffic.ports()) + " ")
                + (traffic.icmpType() == Traffic.ANY ? "" : icmp + " type " + traffic.icmpType() + " ")
                + (traffic.icmpCode() == Traffic.ANY ? "" : icmp + " code " + traffic.icmpCode() + " ");
    }

    /** Returns an expression for ranges of one IP version. */
    String set(List<Addresses.Range> ranges) {
        return ranges.size() <= MAX_INLINE_RANGES
                ? list(ranges)
                : "@" + sets.computeIfAbsent(ranges, _ -> "set" + sets.size());
    }

    private static String list(List<?> items) {
        return items.size() == 1 ? items.getFirst().toString() : braces(items);
    }

    private static String braces(List<?> items) {
        return items.stream().map(Object::toString).collect(Collectors.joining(", ", "{ ", " }"));
    }

    @Override
    public String toString() {
        var text = new StringBuilder("table " + (bridge ? Compiler.GUEST_TABLE : Compiler.HOST_TABLE) + " {\n");
        sets.forEach((ranges, name) -> text.append(
                "  set " + name + " {\n    type ipv" + ranges.getFirst().version()
                        + "_addr; flags interval;\n    elements = " + braces(ranges) + "\n  }\n"));
        chains.forEach((name, statements) -> {
            text.append("  chain " + name + " {\n");
            statements.forEach(statement -> text.append("    " + statement + "\n"));
            text.append("  }\n");
        });
        return text + "}\n";
    }
}
