package org.quorate.ha.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ha.ServiceState;
import org.quorate.ha.config.HaConfig;
import org.quorate.ha.config.HaTexts;
import org.quorate.ha.manager.NodeView.Presence;

class GroupPlacementTest {
    private static final String WEB = "ocf:web";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # keys of the group          | online   | runs on | state         | node
            nodes n3;restricted 1        | n1 n2 n3 | ''      | REQUEST_START | n3
            nodes n3;restricted 1        | n1 n2    | ''      | RECOVERY      | ''
            nodes n3;restricted 1        | n1 n2 n3 | n1      | RELOCATE      | n3
            nodes n3                     | n1 n2    | ''      | REQUEST_START | n1
            nodes n1:1,n2:2              | n1 n2 n3 | n1      | RELOCATE      | n2
            nodes n1:1,n2:2;nofailback 1 | n1 n2 n3 | n1      | STARTED       | n1
            nodes n1:1,n2:2;nofailback 1 | n1 n2 n3 | ''      | REQUEST_START | n2
            nodes n3;restriced 1         | n1 n2 n3 | ''      | RECOVERY      | ''
            nodes n3;restriced 1         | n1 n2 n3 | n1      | STARTED       | n1
            """)
    void aGroupDecidesWhereItsServiceRuns(String keys, String online, String holder, ServiceState state, String node) {
        var groups = "group: licensed\n\t" + keys.replace(";", "\n\t");
        var config =
                new HaConfig(new HaTexts("ocf: web\n\tgroup licensed\n", "", groups, "", Set.of("n1", "n2", "n3")));
        var nodes = new TreeMap<String, NodeView>();
        for (var name : online.split(" ", -1)) {
            Map<String, Report> reports = name.equals(holder) ? Map.of(WEB, new Report.Running(true)) : Map.of();
            nodes.put(name, new NodeView(Presence.ONLINE, true, reports, Map.of(WEB, 1L), ""));
        }
        Map<String, List<Claim>> claims =
                holder.isEmpty() ? Map.of() : Map.of(WEB, List.of(new Claim(holder, "boot", 1, Map.of())));
        var assignment = Manager.plan(new World(1, config.resources(), config.rules(), nodes, claims), Plan.NONE)
                .of(WEB);
        assertThat(assignment.state()).isEqualTo(state);
        assertThat(assignment.node()).isEqualTo(node);
    }
}
