package org.quorate.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many seeds. {@code -Dquorate.simulate.hours=300} simulates so many hours. */
@Tag("slow")
class CampaignTest {
    private static final int SECONDS = 300;
    private static final long FIRST = 100_000;
    private static final int FRESH_SEEDS = 24;

    /** What does not hold today and is known: see docs/design/simulation.md. */
    private static final EnumSet<Invariant> KNOWN_GAPS = EnumSet.of(Invariant.I4, Invariant.I9, Invariant.I24);

    @Test
    void allInvariantsHoldUnderAllFaults() throws InterruptedException {
        int hours = Integer.getInteger("quorate.simulate.hours", Boolean.getBoolean("quorate.long") ? 300 : 2);
        long seeds = hours * 3600L / SECONDS;
        int threads = Runtime.getRuntime().availableProcessors();
        long begun = System.nanoTime();
        var tally = new Campaign(Plan.of(FIRST, SECONDS), seeds, threads).run(_ -> {});
        System.out.printf(
                "simulated %.1f hours, %d runs, %d faults, in %.1f s on %d threads; known gaps %s%n",
                tally.hours(),
                tally.runs(),
                tally.faultsInAll(),
                (System.nanoTime() - begun) / 1e9,
                threads,
                tally.firstGaps().keySet());
        assertThat(tally.failures()).isEmpty();
        assertThat(tally.hours()).isGreaterThanOrEqualTo(hours);
        assertThat(tally.faults()).containsOnlyKeys(FaultClass.values());
        assertThat(KNOWN_GAPS).containsAll(tally.firstGaps().keySet());
        for (var invariant : Invariant.values()) {
            assertThat(tally.checks(invariant) > 0)
                    .as("%s is checked", invariant)
                    .isEqualTo(invariant != Invariant.DEFECT);
        }
    }

    /**
     * Where all had to vote, and one with an old copy did not, as changes came without quorum meanwhile; where an old token came when the ring
     * was to be formed anew in any case, which was taken for its effect; and where three members left out a fourth, each for the sake of
     * another, after so many faults that they would not have tried it for hours.
     */
    @ParameterizedTest
    @ValueSource(longs = {101_831, 102_064, 102_968})
    @Tag("regression")
    void whatWasFoundOnceDoesNotComeBack(long seed) {
        var faults = EnumSet.allOf(FaultClass.class);
        faults.removeIf(FaultClass::overridesQuorum);
        assertThat(Simulator.run(new Plan(seed, SECONDS, 0, faults, true)).failure())
                .isEmpty();
    }

    @Test
    void allInvariantsHoldWithFreshSeeds() throws InterruptedException {
        var tally = new Campaign(
                        Plan.of(FreshSeeds.first(), SECONDS),
                        FRESH_SEEDS,
                        Runtime.getRuntime().availableProcessors())
                .run(_ -> {});
        assertThat(tally.failures()).isEmpty();
        assertThat(tally.runs()).isGreaterThanOrEqualTo(FRESH_SEEDS);
        assertThat(KNOWN_GAPS).containsAll(tally.firstGaps().keySet());
    }

    @Test
    void thePlanDecidesAllThatHappens() {
        var plan = Plan.of(42, 15);
        var first = Simulator.run(plan);
        var second = Simulator.run(plan, true);
        assertThat(second.traceHash()).isEqualTo(first.traceHash());
        assertThat(second.transcript())
                .isNotEmpty()
                .isEqualTo(Simulator.run(plan, true).transcript());
        assertThat(Simulator.run(Plan.of(43, 15)).traceHash()).isNotEqualTo(first.traceHash());
    }

    @Test
    void aCampaignHearsOfEachSeedAndOfOneInAHundredTwice() throws InterruptedException {
        var heard = new AtomicInteger();
        var tally = new Campaign(Plan.of(1, 2), 101, 2).run(_ -> heard.incrementAndGet());
        assertThat(heard).hasValue(101);
        assertThat(tally.runs()).isEqualTo(103);
    }

    @Test
    void aPlanThatFailsNowhereHasNoReproduction() {
        assertThat(Reproduction.of(Plan.of(1, 10))).isEmpty();
    }
}
