package org.quorate.storage.drbd.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.storage.drbd.core.Step.Action;

class PlanTest {
    private static final Recorded FIRST = Recorded.of("split-brain-dual-primary.a");
    private static final Recorded SECOND = Recorded.of("split-brain-dual-primary.b");

    @Test
    void twoPrimariesAreTwoPrimariesAfterwards() throws RefusedException {
        assertThat(Plan.of("n1", FIRST.idle(), "n2", SECOND.idle()).describe())
                .containsExactly(
                        "Keeping the data of r0 on n1. All changes on n2 since the split brain will be lost.",
                        "  1. on n2: drbdadm secondary r0",
                        "  2. on n2: drbdadm disconnect r0",
                        "  3. on n2: drbdadm -- --discard-my-data connect r0",
                        "  4. on n1: drbdadm connect r0",
                        "  5. on n2: drbdadm primary r0");
    }

    @Test
    void aSecondaryIsNotPromoted() throws RefusedException {
        var plan = Plan.of(
                "n1",
                Recorded.of("split-brain-secondary.a").idle(),
                "n2",
                Recorded.of("split-brain-secondary.b").idle());

        assertThat(plan.steps()).last().hasToString("on n1: drbdadm connect r0");
    }

    @Test
    void aWaitingSurvivorIsDisconnectedBeforeTheOtherNodeDiscards() throws RefusedException {
        var plan = Plan.of(
                "n2",
                Recorded.of("discarding.b").idle(),
                "n1",
                Recorded.of("discarding.a").idle());

        assertThat(plan.steps())
                .containsSubsequence(new Step("n2", Action.DISCONNECT, "r0"), new Step("n1", Action.DISCARD, "r0"));
    }

    @Test
    void aSecondPrimaryNeedsThePermissionOfBothNodes() throws RefusedException {
        var single = new Inspection(FIRST.copy(), false, List.of(), List.of());

        var plan = Plan.of("n1", single, "n2", SECOND.idle());

        assertThat(plan.steps()).extracting(Step::action).doesNotContain(Action.PRIMARY);
        assertThat(plan.notes()).singleElement().asString().startsWith("Node n2 stays secondary");
    }

    @Test
    void onlyTheLogicalVolumesOfTheDiscardedCopyAreDeactivated() throws RefusedException {
        var kept = new Inspection(FIRST.copy(), true, List.of("VM 100"), List.of("vg/vm-100-disk-0"));
        var discarded = new Inspection(SECOND.copy(), true, List.of(), List.of("vg/a", "vg/b"));

        assertThat(Plan.of("n1", kept, "n2", discarded).steps())
                .map(Step::toString)
                .startsWith(
                        "on n2: lvm lvchange --activate=n vg/a",
                        "on n2: lvm lvchange --activate=n vg/b",
                        "on n2: drbdadm secondary r0")
                .noneMatch(step -> step.contains("vm-100"));
    }

    @Test
    void refusesWhileTheDiscardedCopyIsUsed() {
        var used = new Inspection(SECOND.copy(), true, List.of("VM 100", "container 101"), List.of());

        assertRefused(FIRST.idle(), used, "the copy of r0 on n2 is in use:\n  VM 100\n  container 101\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"connected", "disconnected"})
    void refusesWithoutASplitBrain(String state) {
        assertRefused(
                Recorded.of(state + ".a").idle(),
                Recorded.of(state + ".b").idle(),
                "found no split brain in r0; its state is " + state);
    }

    @Test
    void refusesToKeepACopyWithAnInconsistentVolume() {
        var kept = FIRST.with("blocked:no\n", "blocked:no\n  volume:1 minor:1 disk:Inconsistent\n");

        assertRefused(kept.idle(), SECOND.idle(), "on n1 is UpToDate,Inconsistent");
    }

    @Test
    void refusesMoreThanTwoNodes() {
        var kept = FIRST.with("blocked:no\n", "blocked:no\n  n2 connection:StandAlone\n  n3 connection:Connected\n");

        assertRefused(kept.idle(), SECOND.idle(), "has more than two nodes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"all", "minor-0", "--force", "r0 r1", "r0/0", ""})
    void aStepAddressesExactlyOneResource(String name) {
        assertThatIllegalArgumentException().isThrownBy(() -> new Step("n1", Action.DISCARD, name));
    }

    private static void assertRefused(Inspection kept, Inspection discarded, String message) {
        assertThatThrownBy(() -> Plan.of("n1", kept, "n2", discarded))
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining(message);
    }
}
