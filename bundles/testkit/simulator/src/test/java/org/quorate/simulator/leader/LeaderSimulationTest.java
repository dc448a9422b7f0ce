package org.quorate.simulator.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.conditions.election.Timing;
import org.quorate.simulator.leader.LeaderWorld.Fault;

class LeaderSimulationTest {
    private static final List<Fault> WITHOUT_PAUSES = List.copyOf(EnumSet.complementOf(EnumSet.of(Fault.PAUSE)));

    @Test
    void atMostOneInstanceIsActiveOverTenThousandFailovers() {
        assertThat(run(1, Timing.DEFAULT, WITHOUT_PAUSES, 10_000).overlaps).isZero();
    }

    @Test
    void aPausedInstanceCanOverlapWithItsSuccessorButHasALowerToken() {
        var world = run(2, Timing.DEFAULT, List.of(Fault.values()), 1000);
        assertThat(world.overlapsAfterPause).isPositive();
        assertThat(world.overlaps).isZero();
        assertThat(world.unfenced).isZero();
    }

    @Test
    void aSuccessorThatWaitsOnlyForTheLeaseIsFound() {
        var safe = Timing.DEFAULT;
        var hasty = new Timing(safe.poll(), safe.lease(), safe.stop(), safe.lease(), safe.candidacy());
        assertThat(run(3, hasty, WITHOUT_PAUSES, 1000).overlaps).isPositive();
    }

    private static LeaderWorld run(long seed, Timing timing, List<Fault> faults, int failovers) {
        var world = new LeaderWorld(seed, timing);
        for (int round = 0; world.failovers < failovers && round < 5 * failovers; round++) {
            world.failOver(faults);
        }
        assertThat(world.failovers).isGreaterThanOrEqualTo(failovers);
        return world;
    }
}
