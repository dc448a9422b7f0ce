package org.quorate.ha.service;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.ha.manager.Absences;
import org.quorate.ha.manager.NodeView;
import org.quorate.ha.manager.NodeView.Presence;
import org.quorate.node.lifecycle.NodeLifecycle;

class HandoverTest {
    private static final Absences.Patience DELAYS =
            new Absences.Patience(Duration.ofSeconds(20), Duration.ofSeconds(180), Duration.ofSeconds(300));
    private static final NodeView MISSING = NodeView.silent(Presence.MISSING, "");

    private final Handover handover = new Handover(new ProcessMemory(NodeLifecycle.current(), "handover-test"));

    @Test
    void theFenceDelayContinuesAfterAnUpdate() {
        var before = new Absences(DELAYS);
        before.look(Map.of("n2", MISSING, "n3", NodeView.silent(Presence.ONLINE, "")), 0);
        before.look(Map.of("n2", MISSING, "n3", MISSING), SECONDS.toNanos(1));
        handover.save(before.ofSeenNodes(SECONDS.toNanos(10)), SECONDS.toNanos(10));

        var after = new Absences(DELAYS);
        after.resume(handover.take(SECONDS.toNanos(11)));
        after.look(Map.of("n2", MISSING, "n3", MISSING), SECONDS.toNanos(11));
        assertThat(after.isOver("n3", Presence.MISSING, SECONDS.toNanos(20))).isFalse();
        assertThat(after.isOver("n3", Presence.MISSING, SECONDS.toNanos(21))).isTrue();
        assertThat(after.isOver("n2", Presence.MISSING, SECONDS.toNanos(100)))
                .as("never seen")
                .isFalse();
    }

    @Test
    void anOldHandoverIsDiscarded() {
        handover.save(Map.of("n3", 0L), 0);
        assertThat(handover.take(SECONDS.toNanos(61))).isEmpty();
    }
}
