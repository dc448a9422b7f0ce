package org.quorate.guest.migration.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.guest.migration.core.Facts.Owner;

/** Visits every order of events in {@link Model}, with faults at every point. */
class RulesTest {
    private static final int FAULTS = Boolean.getBoolean("quorate.long") ? 3 : 2;

    @ParameterizedTest
    @CsvSource({"false,false,false", "false,true,false", "true,false,false", "true,true,false", "false,true,true"})
    void everyOrderOfFaultsEndsSafely(boolean live, boolean disks, boolean restart) {
        var setup = new Model.Setup(live, disks, restart, Rules::next);
        assertThat(explore(setup, 0)).as("moved without faults").containsExactly(true);
        assertThat(explore(setup, FAULTS)).containsExactlyInAnyOrder(true, false);
    }

    @Test
    void modelFindsASourceThatResumesWithoutKnowingTheOwner() {
        assertFound(Phase.COMMITTING, facts -> new Facts(Owner.SELF, true, facts.running(), facts.answer()));
    }

    @Test
    void modelFindsASourceThatDeletesWithoutConfirmation() {
        assertFound(Phase.MOVED, facts -> new Facts(facts.owner(), facts.expected(), facts.running(), Answer.ADOPTED));
    }

    @Test
    void modelFindsATargetThatGivesUpEarly() {
        assertFound(
                Phase.PREPARED, facts -> new Facts(facts.owner(), facts.expected(), facts.running(), Answer.REMOVED));
    }

    @Test
    void modelFindsATargetThatTakesARecoveryForTheCommit() {
        assertFound(Phase.PREPARED, facts -> new Facts(facts.owner(), true, facts.running(), facts.answer()));
    }

    @Test
    void nodeWithoutQuorumWaitsWheneverTheOwnerMatters() {
        for (var phase : List.of(Phase.COMMITTING, Phase.ROLLING_BACK, Phase.MOVED, Phase.PREPARED, Phase.ADOPTING)) {
            for (var answer : Answer.values()) {
                assertThat(Rules.next(phase, new Facts(Owner.UNKNOWN, true, false, answer)))
                        .isEmpty();
            }
        }
    }

    @Test
    void targetKeepsACommittedGuestWhenTheSourceIsRemoved() {
        assertThat(Rules.next(Phase.PREPARED, new Facts(Owner.SELF, true, false, Answer.REMOVED)))
                .isEqualTo(Optional.of(Decision.enter(Phase.ADOPTING)));
    }

    private static void assertFound(Phase defective, UnaryOperator<Facts> defect) {
        var setup = new Model.Setup(
                true,
                true,
                false,
                (phase, facts) -> Rules.next(phase, phase == defective ? defect.apply(facts) : facts));
        assertThatThrownBy(() -> explore(setup, 2)).hasMessageStartingWith("the guest ");
    }

    /** Returns for the final states whether the target has the guest. */
    private static Set<Boolean> explore(Model.Setup setup, int faults) {
        var seen = new HashSet<>(List.of(new Model(setup, faults)));
        var queue = new ArrayDeque<>(seen);
        var ends = new HashSet<Boolean>();
        while (!queue.isEmpty()) {
            var state = queue.remove();
            state.checkSafety();
            if (state.successors(false).isEmpty()) {
                state.checkEnd();
                ends.add(state.hasMoved());
            }
            state.successors(true).stream().filter(seen::add).forEach(queue::add);
        }
        System.out.println(seen.size() + " states with " + faults + " faults");
        return ends;
    }
}
