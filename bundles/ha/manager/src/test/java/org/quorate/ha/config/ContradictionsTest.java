package org.quorate.ha.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.ha.HaFile;

class ContradictionsTest {
    private static String services(String name, String affinity, String ids) {
        return "resource-affinity: " + name + "\n\tresources " + ids + "\n\taffinity " + affinity + "\n";
    }

    private static String only(String name, String ids, String nodes) {
        return "node-affinity: " + name + "\n\tresources " + ids + "\n\tnodes " + nodes + "\n\tstrict 1\n";
    }

    /** Returns the problems, which the file check must find as well. */
    private static List<String> problems(String rules) {
        var texts = new HaTexts("vm: 1\nvm: 2\nvm: 3\n", rules, "", "", Set.of("n1", "n2", "n3"));
        var problems = new HaConfig(texts).problems();
        assertThat(HaConfig.check(HaFile.RULES, rules)).isEqualTo(problems);
        return problems.stream().map(HaProblem::cause).toList();
    }

    @Test
    void aNegativeRuleWithinAChainOfPositiveRules() {
        assertThat(problems(services("a", "positive", "vm:1,vm:2")
                        + services("b", "positive", "vm:2,vm:3")
                        + services("c", "negative", "vm:1,vm:3")))
                .hasSize(3)
                .last()
                .isEqualTo("resource-affinity:c: the rules 'a', 'b' have the opposite affinity for vm:1, vm:3;"
                        + " remove one of these services from a rule, or disable a rule");
    }

    @Test
    void aSetWithoutACommonNode() {
        assertThat(problems(services("a", "positive", "vm:1,vm:2") + only("x", "vm:1", "n1") + only("y", "vm:2", "n2")))
                .containsExactly(
                        "resource-affinity:a: vm:1, vm:2 belong together, but no node is allowed by the rule 'x'"
                                + " and the rule 'y'; add a common node, or keep only one of them");
    }

    @Test
    void separatedServicesWithTooFewNodes() {
        assertThat(problems(services("a", "negative", "vm:1,vm:2,vm:3") + only("x", "vm:1,vm:2", "n1")))
                .containsExactly(
                        "resource-affinity:a: 2 services need a node each, but only 1 may run them (vm:1, vm:2);"
                                + " remove a service from this rule, or allow more nodes in the rule 'x'");
    }

    @Test
    void rulesThatCanBeMetAreAccepted() {
        assertThat(problems(services("a", "negative", "vm:1,vm:2")
                        + services("b", "positive", "vm:2,vm:3")
                        + only("x", "vm:1", "n1,n2")
                        + only("y", "vm:3", "n1")))
                .isEmpty();
    }
}
