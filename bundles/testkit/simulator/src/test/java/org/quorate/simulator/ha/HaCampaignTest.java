package org.quorate.simulator.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.simulator.FreshSeeds;

/** The fixed seeds cover all faults and invariants. With {@code quorate.long}, there are 1000 of them. */
@Tag("slow")
class HaCampaignTest {
    private static final int SEEDS = Boolean.getBoolean("quorate.long") ? 1000 : 20;
    private static final int FRESH_SEEDS = 20;

    @Test
    void allInvariantsHoldInAllLayoutsUnderAllFaults() {
        var faults = EnumSet.noneOf(HaFault.class);
        var checked = EnumSet.noneOf(HaInvariant.class);
        // Few seeds draw a stop that fails six times in one ring.
        var failingStops = new HaPlan(15, 300, Layout.MAJORITY, Set.of(HaFault.FAILED_STOP, HaFault.SERVICE_CRASH));
        Stream.concat(LongStream.rangeClosed(1, SEEDS).mapToObj(seed -> HaPlan.of(seed, 300)), Stream.of(failingStops))
                .parallel()
                .map(HaSimulator::run)
                .forEachOrdered(outcome -> {
                    assertThat(outcome.failure()).as("%s", outcome.plan()).isEmpty();
                    faults.addAll(outcome.faults().keySet());
                    checked.addAll(outcome.checks().keySet());
                });
        assertThat(faults).containsExactly(HaFault.values());
        assertThat(checked).containsExactly(HaInvariant.values());
    }

    @Test
    void allInvariantsHoldWithFreshSeeds() {
        assertThat(FreshSeeds.stream(FRESH_SEEDS)
                        .parallel()
                        .mapToObj(seed -> HaSimulator.run(HaPlan.of(seed, 300)))
                        .toList())
                .allSatisfy(outcome ->
                        assertThat(outcome.failure()).as("%s", outcome.plan()).isEmpty());
    }

    @Test
    @Tag("regression")
    void aClaimOfAnEarlierBootThatReturnsWithAReplacedCopyIsReleased() {
        assertThat(HaSimulator.run(HaPlan.of(288, 300)).failure()).isEmpty();
    }

    @Test
    @Tag("regression")
    void aForcedPartitionDoesNotRelyOnAnAcknowledgementFromBeforeItLostQuorum() {
        assertThat(HaSimulator.run(HaPlan.of(722, 300)).failure()).isEmpty();
    }

    @Test
    @Tag("regression")
    void aSecondHolderOfALosingCopyDoesNotReplayWhatWasDeletedSince() {
        assertThat(HaSimulator.run(HaPlan.of(2055, 300)).failure()).isEmpty();
    }

    @Test
    @Tag("regression")
    void aForcedNodeDoesNotRelyOnAnEarlierFenceWhenTheDeviceFails() {
        assertThat(HaSimulator.run(HaPlan.of(3394, 300)).failure()).isEmpty();
    }

    @Test
    void equalPlansGiveEqualRuns() {
        var plan = HaPlan.of(42, 200).with(EnumSet.allOf(HaFault.class));
        assertThat(HaSimulator.run(plan)).isEqualTo(HaSimulator.run(plan));
    }
}
