package org.quorate.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.simulator.world.World;

/** The laws that docs/design/scale.md names; all times are the simulated world's. */
@Tag("slow")
class ScaleTest {
    private static final long HOP = 100_000;

    static IntStream sizes() {
        return Boolean.getBoolean("quorate.long") ? IntStream.of(3, 8, 16, 32) : IntStream.of(3, 12);
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void whatItTakesGrowsWithTheNodesAsTheLawsSay(int nodes) {
        var scale = Scale.of(nodes, false);
        System.out.println(scale);
        long token = scale.tokenMillis() * World.MILLISECOND;
        assertThat(scale.rotationNanos()).isBetween(nodes * HOP, 4 * nodes * HOP);
        assertThat(scale.formedNanos()).isLessThan(2 * World.SECOND);
        assertThat(scale.noticedNanos()).isBetween(token * 99 / 100, token * 101 / 100);
        assertThat(scale.newRingNanos()).isBetween(token / 20, token / 20 + World.SECOND / 5);
    }

    @ParameterizedTest
    @MethodSource("sizes")
    void heartbeatsBoundTheStallAtAnySize(int nodes) {
        var scale = Scale.of(nodes, true);
        System.out.println(scale);

        assertThat(scale.stallNanos()).isBetween(World.SECOND, 3 * World.SECOND / 2);
    }

    /** At the pace of a small ring, the joins or the roll call alone would be 20 frames per second to each of the 31 others. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailureDoesNotFloodALargeRing(boolean heartbeats) {
        var scale = Scale.of(32, heartbeats);
        System.out.println(scale);

        assertThat(scale.framesPerSecond()).isBetween(31L, 20L * 31 * 4 / 5);
    }
}
