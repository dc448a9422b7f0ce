package org.quorate.firewall.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.filter.FirewallProblem;

class FieldsTest {
    @ParameterizedTest
    @CsvSource({
        "FORWARD DROP, type",
        "IN ALLOW, action",
        "GROUP none, action",
        "IN Nope(DROP), macro",
        "IN SSH(DROP) -p udp, macro",
        "IN DROP -i a/b, iface",
        "IN DROP -source +none, source",
        "IN DROP -dest 1.2.3, dest",
        "IN DROP -p x, proto",
        "IN DROP -dport 1, proto",
        "IN DROP -p tcp -sport 2:1, sport",
        "IN DROP -p tcp -dport 65536, dport",
        "IN DROP -p icmp -icmp-type x, icmp-type",
        "IN DROP -log loud, log"
    })
    void anInvalidRuleNamesItsField(String rule, String field) {
        assertThat(new Compiler(Sites.site(), "[RULES]\n" + rule).problems())
                .extracting(FirewallProblem::field)
                .containsExactly(field);
    }

    @Test
    void anInvalidOptionNamesItselfAndANoteNamesNothing() {
        assertThat(new Compiler(Sites.site(), Sites.ENABLED + "policy_in: maybe\nradv: 1\n").problems())
                .extracting(FirewallProblem::field)
                .containsExactly("policy_in", "");
    }

    @Test
    void macrosAreListedWithTheirTraffic() {
        assertThat(Compiler.macros())
                .hasSize(86)
                .containsEntry("DNS", "udp/53, tcp/53")
                .containsEntry("IPsec", "udp/500 from 500, esp");
    }

    @Test
    void invalidAliasesAndSetEntriesNameTheAddress() {
        assertThat(new Compiler(Sites.site(), "[ALIASES]\na 1.2.3\n[IPSET s]\nb").problems())
                .extracting(FirewallProblem::field)
                .containsExactly("cidr", "cidr");
    }
}
