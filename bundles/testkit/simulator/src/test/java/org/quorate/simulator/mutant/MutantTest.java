package org.quorate.simulator.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class MutantTest {
    private static final int SEEDS = 1000;

    @ParameterizedTest
    @EnumSource(names = {"HALF_OF_THE_VOTES_IS_QUORUM", "MESSAGES_ARE_SENT_TWICE", "THE_OLDER_TREE_WINS"})
    void eachPlantedDefectIsFoundWithinAThousandSeeds(Mutant mutant) throws Exception {
        var hunt = mutant == Mutant.INCOMPLETE_FILES_ARE_RENAMED ? "failureInCrashes" : "failureFrom";
        var found = (String) new MutantLoader(mutant.edits()).call(Hunt.class, hunt, firstSeed(mutant), SEEDS);
        System.out.println("planted: " + mutant + ", found by " + found);
        assertThat(found).as("%s survives", mutant).isNotEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"HALF_OF_THE_VOTES_IS_QUORUM", "MESSAGES_ARE_SENT_TWICE", "THE_OLDER_TREE_WINS"})
    void theOtherDefectsAreFound(Mutant mutant) throws Exception {
        eachPlantedDefectIsFoundWithinAThousandSeeds(mutant);
    }

    /** A seed that is known to expose the mutant. If a change to a core outdates it, the search continues with the other seeds. */
    private static int firstSeed(Mutant mutant) {
        return switch (mutant) {
            case ARU_GOES_PAST_A_HOLE -> 3;
            case RING_ID_IS_NOT_PERSISTED -> 9;
            case RECOVERED_MESSAGES_ARE_DROPPED -> 12;
            case MESSAGES_OF_OTHER_RINGS_ARE_TAKEN -> 3;
            case LEAVES_OF_PROCESSES_ARE_LOST -> 20;
            case STALE_JOINS_ARE_ACCEPTED -> 22;
            case TOKENS_OF_STRANGERS_ARE_TAKEN -> 10;
            case NOBODY_NEEDS_TO_AGREE -> 5;
            case MINORITIES_DO_NOT_TRACK_THEIR_CHANGES -> 13;
            case CHANGES_ARE_NOT_REPLAYED -> 7;
            case INCOMPLETE_FILES_ARE_RENAMED -> 5;
            case OLD_COPIES_VOTE -> 52;
            case GUESTS_ARE_NEVER_ELSEWHERE -> 2;
            case CHECKSUMS_OF_STORES_ARE_NOT_COMPARED -> 3;
            case EVERY_CONFIGURATION_IS_NEWER -> 6;
            case SURVIVORS_ALL_COUNT_AS_COMPLETE -> 14;
            default -> 1;
        };
    }

    @Test
    void theWayToAFailureIsMadeShorter() throws Exception {
        var options = (String) new MutantLoader(Mutant.STALE_JOINS_ARE_ACCEPTED.edits())
                .call(Hunt.class, "shortest", firstSeed(Mutant.STALE_JOINS_ARE_ACCEPTED), SEEDS);
        assertThat(options).startsWith("--seed ").contains(" --seconds ", "replay");
        assertThat(options.split(",")).hasSizeLessThan(6);
    }

    @Test
    void withoutADefectNothingIsFound() throws Exception {
        assertThat((String) new MutantLoader(List.of())
                        .call(Hunt.class, "firstFailure", Boolean.getBoolean("quorate.long") ? 200 : 1))
                .isEmpty();
    }
}
