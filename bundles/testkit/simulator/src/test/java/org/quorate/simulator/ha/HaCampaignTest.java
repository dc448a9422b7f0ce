package org.quorate.simulator.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Pextended} runs 2500 seeds. */
@Tag("slow")
class HaCampaignTest {
    private static final int SEEDS = Boolean.getBoolean("quorate.long") ? 2500 : 48;

    @Test
    void allInvariantsHoldInAllLayoutsUnderAllFaults() {
        var faults = EnumSet.noneOf(HaFault.class);
        var checked = EnumSet.noneOf(HaInvariant.class);
        LongStream.rangeClosed(1, SEEDS)
                .parallel()
                .mapToObj(seed -> HaSimulator.run(HaPlan.of(seed, 300)))
                .forEachOrdered(outcome -> {
                    assertThat(outcome.failure()).as("%s", outcome.plan()).isEmpty();
                    faults.addAll(outcome.faults().keySet());
                    checked.addAll(outcome.checks().keySet());
                });
        assertThat(faults).containsExactly(HaFault.values());
        assertThat(checked).containsExactly(HaInvariant.values());
    }

    @Test
    void equalPlansGiveEqualRuns() {
        var plan = HaPlan.of(42, 200).with(EnumSet.allOf(HaFault.class));
        assertThat(HaSimulator.run(plan)).isEqualTo(HaSimulator.run(plan));
    }
}
