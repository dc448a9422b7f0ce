package org.quorate.firewall.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.firewall.rules.Sites.ENABLED;
import static org.quorate.firewall.rules.Sites.ip;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.filter.FirewallProblem;
import org.quorate.filter.GuestPort;

class CompilerTest {
    private static final String FILE = """
            [OPTIONS]
            enable: 1
            [ALIASES]
            office 192.0.2.0/24
            [IPSET admins]
            office
            !192.0.2.128/25
            [group web]
            IN Web(ACCEPT) -source +dc/admins
            [RULES]
            GROUP web -i eth0
            |IN SSH(DROP)
            OUT REJECT -p udp -dport domain,100:200 -log info
            """;

    private static String table(String cluster) {
        var compiler = new Compiler(Sites.site(), cluster);
        var table = compiler.host("").table();
        assertThat(compiler.problems()).isEmpty();
        return table;
    }

    @Test
    void expandsAliasesSetsGroupsAndMacros() {
        assertThat(table(FILE))
                .contains(
                        "iifname \"eth0\" ip saddr 192.0.2.0/25 meta l4proto tcp th dport { 80, 443 } counter accept comment \"cluster.fw:9\"",
                        "th dport { 53, 100-200 } limit rate 1/second burst 5 packets log prefix",
                        "th dport { 53, 100-200 } counter goto refuse")
                .doesNotContain("cluster.fw:12");
    }

    @Test
    void ordinaryVariationsReadLikeACleanFile() {
        assertThat(List.of(
                        "\uFEFF" + FILE,
                        FILE.replace("\n", "\r\n"),
                        FILE.replace(" ", "\t"),
                        FILE.replace(" ", "\u00A0"),
                        FILE.replace("\n", "  # \"; flush ruleset [RULES] \u00e4\n  "),
                        FILE.replace("[RULES]", "[ rules ]").replace("Web(ACCEPT)", "WEB(accept)"),
                        FILE.strip()))
                .allSatisfy(variant -> assertThat(table(variant)).isEqualTo(table(FILE)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            IN ALLOW                                   | unknown action 'ALLOW'
            IN                                         | this is not a rule
            IN Gopher(ACCEPT)                          | unknown macro 'Gopher'
            IN SSH(ACCEPT) -dport 23                   | a macro sets the protocol
            IN ACCEPT -dport 22                        | ports need a protocol
            IN ACCEPT -p tcp -dport 80800              | invalid port '80800'
            IN ACCEPT -p tcp -dport 90:80              | invalid port range
            IN ACCEPT -p tcp -dport 80, 443            | unknown option '443'
            IN ACCEPT -p tcp -p udp                    | needs exactly one value
            IN ACCEPT -source                          | needs exactly one value
            IN ACCEPT -p 256                           | unknown protocol
            IN ACCEPT -p icmp -icmp-type hello         | unknown ICMP type
            IN ACCEPT -source 10.1                     | invalid address
            IN ACCEPT -source 10.0.0.1,                | invalid address
            IN ACCEPT -source 10.0.0.0/33              | invalid prefix length
            IN ACCEPT -source 10.0.0.9-10.0.0.1        | invalid range
            IN ACCEPT -source admins                   | unknown alias 'admins'
            IN ACCEPT -source +office                  | unknown IP set 'office'
            IN ACCEPT -source office -dest 2001:db8::1 | mixes IPv4 and IPv6
            IN ACCEPT -i eth0";accept                  | invalid interface
            IN ACCEPT -log loud                        | unknown log level
            FORWARD ACCEPT                             | FORWARD is not supported
            GROUP mail                                 | unknown group 'mail'
            """)
    void aBadLineIsSkippedAndReported(String line, String message) {
        var compiler = new Compiler(Sites.site(), FILE + line);

        assertThat(compiler.host("").table()).isEqualTo(table(FILE));
        assertThat(compiler.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.toString()).startsWith("firewall/cluster.fw:14: ");
            assertThat(problem.message()).contains(message).endsWith("(line skipped)");
            assertThat(problem.remedy()).isNotBlank();
        });
    }

    @Test
    void bothFilesMustEnableTheHost() {
        assertThat(table("[RULES]\nIN DROP")).isEmpty();
        assertThat(new Compiler(Sites.site(), ENABLED)
                        .host("[OPTIONS]\nenable: 0")
                        .table())
                .isEmpty();
    }

    @Test
    void aMistypedSwitchKeepsTheProtection() {
        var compiler = new Compiler(Sites.site(), "[OPTIONS]\nenable: l\npolicy_inn: ACCEPT");

        assertThat(compiler.host("").table()).isEqualTo(table(ENABLED));
        assertThat(compiler.problems()).extracting(FirewallProblem::line).containsExactly(2, 3);
    }

    @Test
    void theMostSpecificLineOfASetDecides() {
        assertThat(table(ENABLED
                        + "[IPSET s]\n10.1.1.1\n!10.1.0.0/16\n10.0.0.0/8\n2001:db8::/32\n[RULES]\nIN DROP -source +s"))
                .contains(
                        "ip saddr { 10.0.0.0/16, 10.1.1.1, 10.2.0.0-10.255.255.255 } counter drop",
                        "ip6 saddr 2001:db8::/32 counter drop");
    }

    @Test
    void anEmptySetMatchesNothing() {
        assertThat(table(ENABLED + "[IPSET s]\n[RULES]\nIN ACCEPT -source +s")).isEqualTo(table(ENABLED));
    }

    @Test
    void hostRulesPrecedeThoseOfTheCluster() {
        var login = new Login(ip("192.0.2.9"), ip("10.0.0.1"), 22, "eth0");
        var compiler = new Compiler(Sites.site(), ENABLED + "[RULES]\nIN SSH(ACCEPT)");

        assertThat(compiler.host("").accepts(login)).isTrue();
        assertThat(compiler.host("[RULES]\nIN DROP -i eth1").accepts(login)).isTrue();
        assertThat(compiler.host("[RULES]\nIN DROP -i eth0").accepts(login)).isFalse();
    }

    @Test
    void aGuestHasItsOwnRulesAndNames() {
        var compiler = new Compiler(Sites.site(), FILE);
        var file = ENABLED
                + "[ALIASES]\noffice 198.51.100.1\n[RULES]\nIN ACCEPT -source office,dc/office\nIN SSH(ACCEPT) -i net1";
        var ports = List.of(new GuestPort(0, "tap100i0", "02:00:00:00:00:01", List.of()));

        var guests = compiler.guests(Map.of(100L, file, 101L, file, 102L, ""), Map.of(100L, ports, 102L, ports));

        assertThat(guests.filtered()).containsExactly(100L);
        assertThat(guests.table())
                .contains("ip saddr { 192.0.2.0/24, 198.51.100.1 } counter accept")
                .doesNotContain("cluster.fw", "dport 22");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Webmin(DROP)                                 | tcp th dport 10000
            SSH(DROP) -p tcp -dport 22                   | tcp th dport 22
            DNS(DROP) -p udp                             | udp th dport 53
            VNC(DROP) -dport 5990:7000                   | tcp th dport 5990-5999
            IPsec(DROP) -sport 1:1023                    | udp th sport 500 th dport 500
            DHCPfwd(DROP)                                | udp th sport 67-68 th dport 67-68
            DHCPv6(DROP)                                 | udp th sport 546-547 th dport 546-547
            SMB(DROP) -dport 2000                        | udp th sport 137 th dport 2000
            Trcrt(DROP) -p ipv6-icmp                     | 58 icmpv6 type 128
            DROP -p icmp -icmp-type address-mask-request | 1 icmp type 17
            DROP -p icmp -icmp-type TOS-host-redirect    | 1 icmp type 5 icmp code 3
            DROP -p icmpv6 -icmp-type reject-route       | 58 icmpv6 type 1 icmpv6 code 6
            DROP -p ETHERIP                              | 97
            """)
    void aRuleMatchesExactlyItsTraffic(String rule, String match) {
        assertThat(table(ENABLED + "[RULES]\nIN " + rule).lines().filter(line -> line.contains("cluster.fw:4")))
                .containsExactly("    meta l4proto " + match + " counter drop comment \"cluster.fw:4\"");
    }

    @Test
    void anOptionThatIsNotImplementedIsReportedUnlessItHasItsDefault() {
        assertThat(new Compiler(Sites.site(), ENABLED + "ebtables: 1\npolicy_forward: DROP").problems())
                .extracting(FirewallProblem::line)
                .containsExactly(4);
    }

    @Test
    void anIpFilterAddsToTheAddressesOfAContainer() {
        var ports = List.of(new GuestPort(0, "veth0", "02:00:00:00:00:01", List.of("192.0.2.1")));
        var guests = new Compiler(Sites.site(), ENABLED)
                .guests(Map.of(200L, ENABLED + "[IPSET ipfilter-net0]\n192.0.2.99"), Map.of(200L, ports));

        assertThat(guests.table())
                .contains(
                        "ip saddr != { 192.0.2.1, 192.0.2.99 }", "arp saddr ip != { 0.0.0.0, 192.0.2.1, 192.0.2.99 }");
    }
}
