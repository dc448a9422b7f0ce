package org.quorate.ha.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.ha.HaActivity;
import org.quorate.ha.HaNode;
import org.quorate.ha.HaService;
import org.quorate.ha.HaStatus;
import org.quorate.ha.RequestedState;
import org.quorate.ha.ServiceState;

class HaManagerTextTest {
    private static String status(boolean stale) {
        var service = new HaService("vm:100", ServiceState.RELOCATE, "n2", RequestedState.STARTED, "");
        var moves = Map.of("vm:100", new HaActivity.Move("n1", "n2", true));
        return HaManagerText.status(
                new HaStatus("n1", List.of(), List.of(service), ""),
                new HaActivity(stale, HaActivity.Arming.ARMED, Optional.empty(), Set.of("vm:100"), moves),
                Set.of(),
                "n3",
                ZonedDateTime.parse("2026-05-04T10:00:00Z"));
    }

    @Test
    void theStatusIsStaleWithoutQuorum() {
        assertThat(status(false))
                .contains(
                        "quorum OK\nmaster n1 (active, Mon May  4 10:00:00 2026)\n", "service vm:100 (n1, migrate)\n");
        assertThat(status(true)).contains("No quorum on node 'n3'", "service vm:100 (n1, stale)\n");
    }

    @Test
    void anUnusableWatchdogIsShownOnlyForItsNode() {
        var nodes = List.of(
                new HaNode("n1", HaNode.State.ONLINE, HaNode.Fencing.NONE),
                new HaNode("nn1", HaNode.State.ONLINE, HaNode.Fencing.NONE));
        var status = new HaStatus("n1", nodes, List.of(), "nn1 takes no services, because its watchdog is unusable: x");
        assertThat(HaManagerText.status(
                        status, HaActivity.IDLE, Set.of(), "n1", ZonedDateTime.parse("2026-05-04T10:00:00Z")))
                .contains("lrm n1 (idle, watchdog standby,", "lrm nn1 (idle, watchdog unusable,");
    }

    @Test
    void aMemberWithoutHaIsNotDeadUnlessItIsBeingFenced() {
        var nodes = List.of(
                new HaNode("n2", HaNode.State.UNKNOWN, HaNode.Fencing.NONE),
                new HaNode("n3", HaNode.State.UNKNOWN, HaNode.Fencing.NONE),
                new HaNode("n4", HaNode.State.FENCE, HaNode.Fencing.DEVICE));
        var status = new HaStatus("n1", nodes, List.of(), "");
        var now = ZonedDateTime.parse("2026-05-04T10:00:00Z");
        assertThat(HaManagerText.status(status, HaActivity.IDLE, Set.of("n2", "n4"), "n1", now))
                .contains("n2 (online, runs without HA)", "n3 (old timestamp - dead?)", "n4 (old timestamp - dead?)");
    }

    @Test
    void problemsOfTheFilesAreWarnings() {
        var status = new HaStatus("", List.of(), List.of(), "ha/rules.cfg: line 2: a; b; ha/rules.cfg: line 6: c");
        assertThat(HaManagerText.problems(status, HaActivity.IDLE))
                .isEqualTo("warning: ha/rules.cfg: line 2: a; b\nwarning: ha/rules.cfg: line 6: c\n");
        assertThat(HaManagerText.problems(new HaStatus("n1", List.of(), List.of(), ""), HaActivity.IDLE))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NONE     | NONE     | standby | unavailable (no node has a working fence device or watchdog) | no fencing       | no node can be fenced
            NONE     | DEVICE   | armed   | incomplete (n1 cannot be fenced)                              | fence device     | n1 cannot be fenced
            DEVICE   | NONE     | armed   | armed (failed nodes are fenced)                               | no fencing       |
            WATCHDOG | WATCHDOG | armed   | armed (failed nodes are fenced)                               | watchdog standby |
            """)
    void fencingIsArmedOnlyIfTheNodesWithServicesCanBeFenced(
            HaNode.Fencing busy,
            HaNode.Fencing idle,
            String state,
            String text,
            String idleText,
            @Nullable String warning) {
        var status = new HaStatus(
                "n1",
                List.of(new HaNode("n1", HaNode.State.ONLINE, busy), new HaNode("n2", HaNode.State.ONLINE, idle)),
                List.of(new HaService("ocf:web", ServiceState.STARTED, "n1", RequestedState.STARTED, "")),
                "");
        var activity = new HaActivity(false, HaActivity.Arming.ARMED, Optional.empty(), Set.of(), Map.of());
        assertThat(HaManagerText.status(status, activity, Set.of(), "n1", ZonedDateTime.parse("2026-05-04T10:00:00Z")))
                .contains("\nfencing " + text + "\n", "lrm n2 (idle, " + idleText + ",");
        assertThat(HaStatusReply.FencingItem.of(status, activity))
                .isEqualTo(new HaStatusReply.FencingItem("fencing", "fencing", "n1", text, state, Optional.empty()));
        assertThat(HaManagerText.problems(status, activity))
                .matches(warning == null ? "" : "warning: " + warning + ".*ha/fence.cfg.*\n");
    }
}
