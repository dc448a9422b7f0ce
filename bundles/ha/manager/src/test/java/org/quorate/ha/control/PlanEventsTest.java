package org.quorate.ha.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.ha.ServiceState;
import org.quorate.ha.manager.Assignment;
import org.quorate.ha.manager.Plan;

class PlanEventsTest {
    private final PlanEvents events = new PlanEvents();
    private Plan plan = Plan.NONE;
    private long proof;
    private long millis;

    private List<String> step(ServiceState state, String node) {
        var before = plan;
        plan = new Plan(new TreeMap<>(Map.of("a", new Assignment(state, node, "", Set.of(), 0, ""))), Set.of());
        return events.changed(before, plan, _ -> proof, ++millis * 1_000_000).stream()
                .map(event -> event.type() + event.data())
                .toList();
    }

    @Test
    void aRecoveryNamesItsProofEvenIfNoNodeWasEligibleAtFirst() {
        assertThat(step(ServiceState.STARTED, "n3")).isEmpty();
        step(ServiceState.FENCE, "n3");
        proof = 70;
        step(ServiceState.RECOVERY, "n3");
        proof = 0;
        step(ServiceState.RECOVERY, "");
        assertThat(step(ServiceState.REQUEST_START, "n2"))
                .containsExactly("ha.recovered{duration_ms=3, from=n3, proof=70, service=a, to=n2}");
        assertThat(step(ServiceState.STARTED, "n2")).isEmpty();
    }

    @Test
    void aNodeThatReturnsUnfencedCausesNoRecovery() {
        step(ServiceState.STARTED, "n3");
        step(ServiceState.FENCE, "n3");
        assertThat(step(ServiceState.STARTED, "n3")).isEmpty();
        proof = 70;
        assertThat(step(ServiceState.RELOCATE, "n1")).containsExactly("ha.moved{from=n3, service=a, to=n1}");
        step(ServiceState.RECOVERY, "n1");
        assertThat(step(ServiceState.REQUEST_START, "n1")).isEmpty();
    }

    @Test
    void aStartAfterAStopIsNoMove() {
        step(ServiceState.STARTED, "n3");
        step(ServiceState.STOPPED, "");
        assertThat(step(ServiceState.REQUEST_START, "n1")).isEmpty();
    }
}
