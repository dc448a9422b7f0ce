package org.quorate.ha.manager;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LossesTest {
    private static Duration nanos(long nanos) {
        return Duration.ofNanos(nanos);
    }

    private static Losses first(Integer... members) {
        return Losses.UNKNOWN.next(4, true, Set.of(members), 10);
    }

    @Test
    void aNodeIsLostSinceTheLastRingThatItWasIn() {
        var without = first(1, 2, 3).next(8, true, Set.of(1, 2), 20);
        assertThat(first(1, 2, 3).of(3, 100)).isZero();
        assertThat(without.of(3, 100)).isEqualTo(nanos(80));
        assertThat(without.next(8, true, Set.of(1, 2), 30).of(3, 100)).isEqualTo(nanos(80));
        assertThat(without.next(12, true, Set.of(1), 30).of(3, 100)).isEqualTo(nanos(80));
        var back = without.next(12, true, Set.of(1, 2, 3), 30);
        assertThat(back.next(16, true, Set.of(1, 2), 31).of(3, 100)).isEqualTo(nanos(69));
    }

    /** Node 1 stood still meanwhile. */
    @Test
    void aNodeMayHaveBeenInARingThatThisOneMissed() {
        var without = first(1, 2, 3).next(8, true, Set.of(1, 2), 20);
        assertThat(without.next(16, true, Set.of(1, 2), 90).of(3, 100)).isEqualTo(nanos(10));
    }

    @Test
    void whoWasNeverThereIsLostSinceThisNodeHasItsQuorum() {
        assertThat(first(1, 2).next(4, true, Set.of(1, 2), 20).of(3, 100)).isEqualTo(nanos(90));
    }

    @Test
    void withoutQuorumNobodyIsLost() {
        var losses = first(1, 2, 3).next(8, false, Set.of(1), 20);
        assertThat(losses.of(3, 100)).isZero();
        assertThat(losses.next(12, true, Set.of(1, 2), 30).of(3, 100)).isEqualTo(nanos(70));
    }
}
