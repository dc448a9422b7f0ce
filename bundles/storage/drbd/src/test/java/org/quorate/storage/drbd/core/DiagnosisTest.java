package org.quorate.storage.drbd.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.storage.drbd.core.Diagnosis.State;

class DiagnosisTest {
    @ParameterizedTest
    @CsvSource({
        "connected, CONNECTED",
        "resolved, CONNECTED",
        "disconnected, DISCONNECTED",
        "dual-primary-disconnected, SPLIT_BRAIN",
        "split-brain-dual-primary, SPLIT_BRAIN",
        "split-brain-secondary, SPLIT_BRAIN",
        "discarding, SPLIT_BRAIN"
    })
    void diagnosesTheRecordedStatesInEitherOrder(String name, State expected) {
        var first = Recorded.of(name + ".a");
        var second = Recorded.of(name + ".b");

        assertThat(state(first, second)).isEqualTo(state(second, first)).isEqualTo(expected);
    }

    @Test
    void aSplitBrainNamesTheNodesAndTheCommand() {
        var diagnosis = diagnose(
                Recorded.of("split-brain-secondary.a").copy(),
                Recorded.of("split-brain-secondary.b").copy());

        assertThat(diagnosis.problem()).contains("r0", "n1 and n2");
        assertThat(diagnosis.remedy()).contains("quorate drbd resolve r0 --keep NODE");
    }

    @Test
    void theRoleBitDoesNotDistinguishGenerations() {
        var waiting = Recorded.of("disconnected.b");

        assertThat(state(waiting, waiting.with("18E6FDE7F708E33E", "18E6FDE7F708E33F")))
                .isEqualTo(State.LINK_DOWN);
    }

    @Test
    void copiesWithoutACommonGenerationAreUnrelated() {
        var foreign = Recorded.of("split-brain-dual-primary.b").with("510476047895C96F", "7777777777777777");

        assertThat(state(Recorded.of("split-brain-dual-primary.a"), foreign)).isEqualTo(State.UNRELATED);
    }

    @Test
    void aNewOrInconsistentDiskCannotConflict() {
        var first = Recorded.of("split-brain-dual-primary.a");
        var second = Recorded.of("split-brain-dual-primary.b");

        assertThat(state(first, second.with("disk:UpToDate", "disk:Inconsistent")))
                .isEqualTo(State.DISCONNECTED);
        assertThat(state(first, second.with("1C9DC1C3DAF199F3", "0000000000000004")))
                .isEqualTo(State.DISCONNECTED);
    }

    @Test
    void aConnectedResourceMayBeSynchronizingOrDegraded() {
        var source = Recorded.of("resolved.a");
        var target = Recorded.of("resolved.b").with("0 disk:UpToDate", "0 disk:Inconsistent");

        assertThat(state(source, target.with("Established", "SyncTarget"))).isEqualTo(State.SYNCHRONIZING);
        assertThat(state(source, target)).isEqualTo(State.DEGRADED);
    }

    @Test
    void aPeerMayBeStoppedOrOffline() {
        var alone = Recorded.of("disconnected.b").copy();

        assertThat(diagnose(alone, Copy.down("r0")).problem()).isEqualTo("DRBD resource r0 is not started on n2");
        assertThat(Diagnosis.of("r0", new TreeMap<>(Map.of("n1", alone))).state())
                .isEqualTo(State.PEER_MISSING);
        assertThat(diagnose(Copy.down("r0"), Copy.down("r0"))).isEqualTo(new Diagnosis(State.DOWN, "", ""));
    }

    private static State state(Recorded first, Recorded second) {
        return diagnose(first.copy(), second.copy()).state();
    }

    private static Diagnosis diagnose(Copy first, Copy second) {
        return Diagnosis.of("r0", new TreeMap<>(Map.of("n1", first, "n2", second)));
    }
}
