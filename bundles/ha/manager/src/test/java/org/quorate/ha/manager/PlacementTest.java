package org.quorate.ha.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.ha.config.Rules;
import org.quorate.ha.config.RulesFile;

class PlacementTest {
    private static final String WEB = "ocf:web";
    private static final String DATABASE = "ocf:db";

    private static Placement placement(String rules) {
        return new Placement(RulesFile.parse(rules), Set.of("n1", "n2", "n3"), Plan.NONE);
    }

    private static String choose(Placement placement, String current, String... tried) {
        return placement.choose(WEB, current, true, Set.of(tried)).orElse("nowhere");
    }

    @Test
    void withoutARuleItStaysOrGoesWhereTheFewestAre() {
        var placement = new Placement(Rules.NONE, Set.of("n1", "n2"), Plan.NONE);
        placement.put(DATABASE, "n1");
        assertThat(choose(placement, "n1")).isEqualTo("n1");
        assertThat(choose(placement, "")).isEqualTo("n2");
        assertThat(choose(placement, "", "n2")).isEqualTo("n1");
        assertThat(choose(placement, "", "n1", "n2")).isEqualTo("nowhere");
    }

    @Test
    void theHighestPriorityThatIsThereIsTaken() {
        var placement = placement("node-affinity: r\n\tresources ocf:web\n\tnodes n1:1,n2:2\n");
        assertThat(choose(placement, "n1")).isEqualTo("n2");
        assertThat(choose(placement, "", "n2")).isEqualTo("n1");
        assertThat(choose(placement, "", "n1", "n2")).isEqualTo("n3");
        assertThat(placement.choose(WEB, "n1", false, Set.of())).contains("n1");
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
        placement.put(DATABASE, "n1");
        assertThat(choose(placement, "n1")).isEqualTo("n2");
        assertThat(choose(placement, "", "n2", "n3")).isEqualTo("nowhere");
    }

    @Test
    void someAreKeptTogether() {
        var placement =
                placement("resource-affinity: r\n\tresources ocf:web,ocf:db,ocf:a,ocf:b\n\taffinity positive\n");
        placement.put(DATABASE, "n2");
        assertThat(choose(placement, "n1")).isEqualTo("n2");
        assertThat(choose(placement, "n1", "n2")).as("that node cannot run it").isEqualTo("n1");
        placement.put("ocf:a", "n3");
        assertThat(choose(placement, "n1"))
                .as("of two with one each, the first")
                .isEqualTo("n2");
        placement.put("ocf:b", "n3");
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
        placement.put(DATABASE, "n3");
        assertThat(choose(placement, "n1")).isEqualTo("n2");
    }
}
