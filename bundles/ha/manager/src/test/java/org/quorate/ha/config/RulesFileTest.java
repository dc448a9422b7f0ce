package org.quorate.ha.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.ha.config.Rules.NodeAffinity;
import org.quorate.ha.config.Rules.ResourceAffinity;

class RulesFileTest {
    @Test
    void rulesOfBothKindsAreRead() throws HaConfigException {
        assertThat(RulesFile.parse("""
                node-affinity: web-on-big
                	resources ocf:web,vm:100
                	nodes n1.example.org:2, n2:1,n3
                	strict 1
                resource-affinity: apart
                	resources vm:100,vm:101
                	affinity negative
                resource-affinity: off
                	resources vm:100,vm:101
                	affinity positive
                	disable
                """))
                .isEqualTo(new Rules(
                        List.of(new NodeAffinity(
                                "web-on-big", Set.of("ocf:web", "vm:100"), Map.of("n1", 2, "n2", 1, "n3", 0), true)),
                        List.of(new ResourceAffinity("apart", Set.of("vm:100", "vm:101"), false))));
    }

    @Test
    void allThatIsWrongIsToldAtOnce() {
        assertThatThrownBy(() -> RulesFile.parse("""
                affinity: a
                node-affinity: b
                	resources web
                node-affinity: c
                	resources ocf:web
                	nodes n1:high
                node-affinity: d
                	resources ocf:web
                	node n1
                resource-affinity: e
                	resources ocf:web
                resource-affinity: f
                	resources ocf:web,ocf:db
                	affinity none
                """))
                .hasMessage("line 1: affinity:a: must be 'node-affinity' or 'resource-affinity'; "
                        + "line 3: node-affinity:b: resources: 'web' must be TYPE:NAME; "
                        + "line 6: node-affinity:c: nodes: 'n1:high' must be NODE or NODE:PRIORITY; "
                        + "line 9: node-affinity:d: 'node' is unknown; valid keys are comment, disable, nodes, resources, strict; "
                        + "line 11: resource-affinity:e: resources must name two or more; "
                        + "line 14: resource-affinity:f: affinity 'none' must be 'positive' or 'negative'");
    }
}
