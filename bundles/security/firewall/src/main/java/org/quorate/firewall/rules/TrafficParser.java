package org.quorate.firewall.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.firewall.rules.Traffic.Ports;
import org.quorate.pve.formats.FirewallDocument;
import org.quorate.pve.formats.FirewallRule;

/**
 * Reads the macro, protocol, ports and ICMP type of a rule.
 *
 * @param services the ports by service name
 */
record TrafficParser(Map<String, Integer> services) {
    private static final Map<String, String> PROTOCOLS = table("""
            icmp=1 igmp=2 ipencap=4 tcp=6 udp=17 dccp=33 ipv6=41 gre=47 esp=50 ah=51 ipv6-icmp=58 icmpv6=58 ospf=89 ipip=94 pim=103
            vrrp=112 l2tp=115 sctp=132 udplite=136""");
    private static final Set<Integer> WITH_PORTS = Set.of(Traffic.TCP, Traffic.UDP, 33, 132, 136);
    private static final Map<String, String> ICMP_TYPES = table("""
            echo-reply=0 destination-unreachable=3 network-unreachable=3/0 host-unreachable=3/1 protocol-unreachable=3/2
            port-unreachable=3/3 fragmentation-needed=3/4 source-quench=4 redirect=5 echo-request=8 router-advertisement=9
            router-solicitation=10 time-exceeded=11 parameter-problem=12 timestamp-request=13 timestamp-reply=14""");
    private static final Map<String, String> ICMPV6_TYPES = table("""
            destination-unreachable=1 no-route=1/0 address-unreachable=1/3 port-unreachable=1/4 packet-too-big=2 time-exceeded=3
            parameter-problem=4 echo-request=128 echo-reply=129 router-solicitation=133 router-advertisement=134
            neighbor-solicitation=135 neighbour-solicitation=135 neighbor-advertisement=136 neighbour-advertisement=136 redirect=137""");

    /** Each macro has parts of the form {@code protocol/ports} or {@code protocol/type}. */
    static final Map<String, String> MACROS = table("""
            BGP=tcp/179 Ceph=tcp/3300,6789,6800:7300 DHCPfwd=udp/67:68 DHCPv6=udp/546:547 DNS=udp/53+tcp/53 FTP=tcp/21 Git=tcp/9418
            GRE=gre/ HTTP=tcp/80 HTTPS=tcp/443 IMAP=tcp/143 IMAPS=tcp/993 IPsec=udp/500+esp/ IPsecnat=udp/500,4500+esp/ L2TP=udp/1701
            LDAP=tcp/389 LDAPS=tcp/636 Mail=tcp/25,465,587 MDNS=udp/5353 MSSQL=tcp/1433 MySQL=tcp/3306 NTP=udp/123
            NeighborDiscovery=icmpv6/133+icmpv6/134+icmpv6/135+icmpv6/136 OpenVPN=udp/1194 OSPF=ospf/ Ping=icmp/8+icmpv6/128
            PMG=tcp/8006 POP3=tcp/110 POP3S=tcp/995 PostgreSQL=tcp/5432 RDP=tcp/3389 Rsync=tcp/873
            SMB=udp/135,137:139,445+tcp/135,139,445 SMTP=tcp/25 SMTPS=tcp/465 SNMP=udp/161:162+tcp/161 SPICEproxy=tcp/3128
            Squid=tcp/3128 SSH=tcp/22 Submission=tcp/587 SVN=tcp/3690 Syslog=udp/514+tcp/514 Telnet=tcp/23 TFTP=udp/69
            Trcrt=udp/33434:33524+icmp/8 VNC=tcp/5900:5999 Web=tcp/80,443 Webcache=tcp/8080 Whois=tcp/43""");

    private static Map<String, String> table(String text) {
        var table = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        Stream.of(text.split("\\s+")).map(entry -> entry.split("=")).forEach(entry -> table.put(entry[0], entry[1]));
        return Collections.unmodifiableMap(table);
    }

    /** Returns the alternatives that a rule matches. */
    List<Traffic> parse(FirewallRule rule) throws InvalidLine {
        if (rule.macro().isEmpty()) {
            return List.of(
                    parse(rule.option("proto"), rule.option("sport"), rule.option("dport"), rule.option("icmp-type")));
        }
        var macro = MACROS.get(rule.macro());
        if (macro == null) {
            throw new InvalidLine(
                            "unknown macro " + FirewallDocument.quote(rule.macro()),
                            "give the protocol and ports with -p and -dport")
                    .in("macro");
        }
        if (Stream.of("proto", "dport", "icmp-type").anyMatch(rule.options()::containsKey)) {
            throw new InvalidLine(
                            "a macro sets the protocol and ports itself",
                            "remove the macro, or -p, -dport and -icmp-type")
                    .in("macro");
        }
        var parts = new ArrayList<Traffic>();
        for (var part : macro.split("\\+", -1)) {
            var fields = part.split("/", -1);
            parts.add(parse(fields[0], rule.option("sport"), fields[1], ""));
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
        if (!(sourcePorts + ports).isEmpty() && !WITH_PORTS.contains(protocol)) {
            throw new InvalidLine("ports need a protocol that has them", "use -p tcp or -p udp (in a command: --proto)")
                    .in("proto");
        }
        return new Traffic(
                protocol,
                InvalidLine.reading("sport", () -> ports(sourcePorts)),
                InvalidLine.reading("dport", () -> ports(ports)),
                Traffic.ANY,
                Traffic.ANY);
    }

    private static int protocol(String name) throws InvalidLine {
        var number = PROTOCOLS.getOrDefault(name.toLowerCase(Locale.ROOT), name);
        if (!name.isEmpty() && !isNumber(number, 255)) {
            throw new InvalidLine(
                            "unknown protocol " + FirewallDocument.quote(name),
                            "use a name such as tcp, or a number up to 255")
                    .in("proto");
        }
        return name.isEmpty() ? Traffic.ANY : Integer.parseInt(number);
    }

    private static Traffic icmp(int protocol, String type) throws InvalidLine {
        if (type.isEmpty() || type.equalsIgnoreCase("any")) {
            return Traffic.of(protocol, List.of());
        }
        var numbers = (protocol == Traffic.ICMP ? ICMP_TYPES : ICMPV6_TYPES)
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
