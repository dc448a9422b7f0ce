package org.quorate.ha.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.ha.config.ResourcesFile;
import org.quorate.ha.config.RulesFile;

class PlacementTest {
    private static final String WEB = "ocf:web";
    private static final String DATABASE = "ocf:db";

    private static Placement placement(String rules) {
        return placement(rules, "", Set.of("n1", "n2", "n3"));
    }

    private static Placement placement(String rules, String options, Set<String> nodes) {
        var resources = ResourcesFile.parse("ocf: a\nocf: b\nocf: db\nocf: web\n" + options);
        return new Placement(RulesFile.parse(rules), resources, nodes, Scheduler.basic());
    }

    private static String choose(Placement placement, String current, String... tried) {
        return placement.choose(WEB, current, Set.of(tried)).orElse("nowhere");
    }

    @Test
    void withoutARuleItStaysOrGoesWhereTheFewestAre() {
        var placement = placement("", "", Set.of("n1", "n2"));
        placement.put(DATABASE, Position.at("n1"));
        assertThat(choose(placement, "n1")).isEqualTo("n1");
        assertThat(choose(placement, "")).isEqualTo("n2");
        assertThat(choose(placement, "", "n2")).isEqualTo("n1");
        assertThat(choose(placement, "", "n1", "n2")).isEqualTo("nowhere");
    }

    @Test
    void theHighestPriorityThatIsThereIsTaken() {
        var rule = "node-affinity: r\n\tresources ocf:web\n\tnodes n1:1,n2:2\n";
        var placement = placement(rule);
        assertThat(choose(placement, "n1")).isEqualTo("n2");
        assertThat(choose(placement, "", "n2")).isEqualTo("n1");
        assertThat(choose(placement, "", "n1", "n2")).isEqualTo("n3");
        assertThat(choose(placement(rule, "\tfailback 0\n", Set.of("n1", "n2")), "n1"))
                .isEqualTo("n1");
    }

    @Test
    void aStrictRuleAllowsNoOtherNode() {
        var placement = placement("node-affinity: r\n\tresources ocf:web\n\tnodes n1\n\tstrict 1\n");
        assertThat(choose(placement, "n2")).isEqualTo("n1");
        assertThat(choose(placement, "", "n1")).isEqualTo("nowhere");
    }

    @Test
    void someAreKeptApart() {
        var placement = placement("resource-affinity: r\n\tresources ocf:web,ocf:db\n\taffinity negative\n");
        placement.put(DATABASE, Position.at("n1"));
        assertThat(choose(placement, "n1")).isEqualTo("n2");
        assertThat(choose(placement, "", "n2", "n3")).isEqualTo("nowhere");
    }

    @Test
    void someAreKeptTogether() {
        var placement =
                placement("resource-affinity: r\n\tresources ocf:web,ocf:db,ocf:a,ocf:b\n\taffinity positive\n");
        placement.put(DATABASE, Position.at("n2"));
        assertThat(choose(placement, "n1")).isEqualTo("n2");
        assertThat(choose(placement, "n1", "n2")).as("that node cannot run it").isEqualTo("n1");
        placement.put("ocf:a", Position.at("n3"));
        assertThat(choose(placement, "n1"))
                .as("of two with one each, the first")
                .isEqualTo("n2");
        placement.put("ocf:b", Position.at("n3"));
        assertThat(choose(placement, "n1")).isEqualTo("n3");
    }

    /** So those that are to be with it follow it there. */
    @Test
    void aNodeWithAPriorityGoesBeforeCompany() {
        var placement = placement("""
                node-affinity: r
                	resources ocf:web
                	nodes n2
                resource-affinity: s
                	resources ocf:web,ocf:db
                	affinity positive
                """);
        placement.put(DATABASE, Position.at("n3"));
        assertThat(choose(placement, "n1")).isEqualTo("n2");
    }
}
