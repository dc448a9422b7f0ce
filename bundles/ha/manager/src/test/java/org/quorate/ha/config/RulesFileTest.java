package org.quorate.ha.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.ha.config.Rules.NodeAffinity;
import org.quorate.ha.config.Rules.ResourceAffinity;

class RulesFileTest {
    @Test
    void rulesOfBothKindsAreRead() {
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
}
