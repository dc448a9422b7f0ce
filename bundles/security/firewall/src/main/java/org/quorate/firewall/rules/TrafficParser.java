package org.quorate.firewall.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.firewall.rules.Traffic.Ports;
import org.quorate.pve.formats.FirewallDocument;
import org.quorate.pve.formats.FirewallRule;

/**
 * Reads the macro, protocol, ports and ICMP type of a rule.
 *
 * @param services the ports by service name
 * @param protocols the protocol numbers by name
 */
record TrafficParser(Map<String, Integer> services, Map<String, Integer> protocols) {
    TrafficParser(Site site) {
        this(site.services(), site.protocols());
    }

    /** Returns the alternatives that a rule matches. Its options restrict its macro. */
    List<Traffic> parse(FirewallRule rule) throws InvalidLine {
        var given = parse(rule.option("proto"), rule.option("sport"), rule.option("dport"), rule.option("icmp-type"));
        if (rule.macro().isEmpty()) {
            if (given.hasImpossiblePorts()) {
                throw new InvalidLine(
                                "ports need a protocol that has them", "use -p tcp or -p udp (in a command: --proto)")
                        .in("proto");
            }
            return List.of(given);
        }
        var macro = TrafficNames.MACROS.get(rule.macro());
        if (macro == null) {
            throw new InvalidLine(
                            "unknown macro " + FirewallDocument.quote(rule.macro()),
                            "give the protocol and ports with -p and -dport")
                    .in("macro");
        }
        var parts = new ArrayList<Traffic>();
        for (var part : macro.split("\\+", -1)) {
            var fields = (part + "/").split("/", -1);
            parse(fields[0], fields[2], fields[1], "").intersect(given).ifPresent(parts::add);
        }
        if (parts.isEmpty()) {
            throw new InvalidLine(
                            "a macro sets the protocol and ports itself, and the options exclude all of them",
                            "remove the macro, or -p, -sport, -dport and -icmp-type")
                    .in("macro");
        }
        return parts;
    }

    private Traffic parse(String name, String sourcePorts, String ports, String type) throws InvalidLine {
        int protocol = protocol(name);
        boolean icmp = protocol == Traffic.ICMP || protocol == Traffic.ICMPV6;
        // Older files give the ICMP type as -dport.
        if (icmp && sourcePorts.isEmpty() && (ports.isEmpty() || type.isEmpty())) {
            return InvalidLine.reading(type.isEmpty() ? "dport" : "icmp-type", () -> icmp(protocol, ports + type));
        }
        if (!icmp && !type.isEmpty()) {
            throw new InvalidLine("-icmp-type needs an ICMP protocol", "use -p icmp or -p ipv6-icmp").in("icmp-type");
        }
        return new Traffic(
                protocol,
                InvalidLine.reading("sport", () -> ports(sourcePorts)),
                InvalidLine.reading("dport", () -> ports(ports)),
                Traffic.ANY,
                Traffic.ANY);
    }

    private int protocol(String name) throws InvalidLine {
        // /etc/protocols lists ip as 0, which iptables takes for every protocol.
        if (name.isEmpty() || name.equalsIgnoreCase("ip")) {
            return Traffic.ANY;
        }
        var listed = protocols.get(name.toLowerCase(Locale.ROOT));
        var number = TrafficNames.PROTOCOLS.getOrDefault(name, listed == null ? name : listed.toString());
        if (!isNumber(number, 255)) {
            throw new InvalidLine(
                            "unknown protocol " + FirewallDocument.quote(name),
                            "use a name from /etc/protocols, or a number up to 255")
                    .in("proto");
        }
        return Integer.parseInt(number);
    }

    private static Traffic icmp(int protocol, String type) throws InvalidLine {
        if (type.isEmpty() || type.equalsIgnoreCase("any")) {
            return Traffic.of(protocol, List.of());
        }
        var numbers = (protocol == Traffic.ICMP ? TrafficNames.ICMP_TYPES : TrafficNames.ICMPV6_TYPES)
                .getOrDefault(type.toLowerCase(Locale.ROOT), type)
                .split("/", 2);
        if (!Stream.of(numbers).allMatch(number -> isNumber(number, 255))) {
            throw new InvalidLine(
                    "unknown ICMP type " + FirewallDocument.quote(type),
                    "use a name such as echo-request, a number, or TYPE/CODE");
        }
        int code = numbers.length > 1 ? Integer.parseInt(numbers[1]) : Traffic.ANY;
        return new Traffic(protocol, List.of(), List.of(), Integer.parseInt(numbers[0]), code);
    }

    private List<Ports> ports(String text) throws InvalidLine {
        var ranges = new ArrayList<Ports>();
        for (var item : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            var ends = item.split(":", 2);
            var range = new Ports(port(ends[0]), port(ends[ends.length - 1]));
            if (range.first() > range.last()) {
                throw new InvalidLine("invalid port range " + FirewallDocument.quote(item), "put the lower port first");
            }
            ranges.add(range);
        }
        return ranges;
    }

    private int port(String text) throws InvalidLine {
        var port = isNumber(text, 65535) ? Integer.valueOf(text) : services.get(text.toLowerCase(Locale.ROOT));
        if (port == null) {
            throw new InvalidLine(
                    "invalid port " + FirewallDocument.quote(text),
                    "use a number up to 65535, a name from /etc/services, or FROM:TO");
        }
        return port;
    }

    private static boolean isNumber(String text, int maximum) {
        return text.matches("[0-9]{1,5}") && Integer.parseInt(text) <= maximum;
    }
}
