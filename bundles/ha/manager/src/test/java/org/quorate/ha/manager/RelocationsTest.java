package org.quorate.ha.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.ha.ServiceState;
import org.quorate.ha.config.ResourcesFile;
import org.quorate.ha.config.RulesFile;
import org.quorate.ha.manager.NodeView.Presence;

class RelocationsTest {
    private static final String PREFERS_N2 = "node-affinity: big\n\tresources ocf:web\n\tnodes n2\n";
    private static final String PAIR = "resource-affinity: pair\n\tresources ocf:web,ocf:www\n\taffinity ";

    private ServiceState state = ServiceState.STARTED;

    /** Both services are on n2 unless the rules separate them; n3 is in maintenance, and n4 is offline. */
    private String refusal(String options, String rules, String node) {
        var online = new NodeView(Presence.ONLINE, true, Map.of(), Map.of("ocf:web", 1L, "ocf:www", 1L), "");
        var nodes = new TreeMap<>(
                Map.of("n1", online, "n2", online, "n3", online, "n4", NodeView.silent(Presence.MISSING, "")));
        var world = new World(
                1, ResourcesFile.parse("ocf: www\nocf: web\n" + options), RulesFile.parse(rules), nodes, Map.of());
        var plan = new Plan(
                new TreeMap<>(Map.of(
                        "ocf:web",
                        Assignment.NEW.to(state, "n2"),
                        "ocf:www",
                        Assignment.NEW.to(ServiceState.STARTED, rules.endsWith("negative") ? "n1" : "n2"))),
                Set.of("n3"));
        return Relocations.refusal(world, plan, new Request.Relocate("ocf:web", node))
                .orElse("accepted");
    }

    @Test
    void namesTheRule() {
        assertThat(refusal("", PREFERS_N2 + "\tstrict 1", "n1")).isEqualTo("the strict rule 'big' allows only n2");
        assertThat(refusal("", PREFERS_N2, "n1"))
                .startsWith("the rule 'big' prefers n2")
                .contains("failback=0");
        assertThat(refusal("\tfailback 0", PREFERS_N2, "n1")).isEqualTo("accepted");
        assertThat(refusal("", PAIR + "negative", "n1"))
                .isEqualTo("the rule 'pair' keeps it apart from ocf:www, which is on n1");
    }

    @Test
    void namesThePartnerThatCannotFollow() {
        var pinned = "node-affinity: pin\n\tresources ocf:www\n\tnodes n2\n\tstrict 1\n";
        assertThat(refusal("", pinned + PAIR + "positive", "n1"))
                .isEqualTo("the rule 'pair' keeps it together with ocf:www, and the strict rule 'pin' allows only n2");
    }

    @Test
    void namesTheStateOfTheNodeOrService() {
        assertThat(refusal("", "", "n1")).isEqualTo("accepted");
        assertThat(refusal("", "", "n3")).startsWith("n3 is in maintenance");
        assertThat(refusal("", "", "n4")).startsWith("n4 is offline");
        assertThat(refusal("\tstate stopped", "", "n1")).startsWith("its requested state is stopped");
        state = ServiceState.ERROR;
        assertThat(refusal("", "", "n1")).startsWith("its state is error");
    }
}
