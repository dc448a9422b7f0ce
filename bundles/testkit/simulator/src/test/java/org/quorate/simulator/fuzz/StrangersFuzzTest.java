package org.quorate.simulator.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Packets of older rings, and of somebody outside: a ring that works is not touched by them. */
@Tag("slow")
class StrangersFuzzTest {
    /** {@code -Dquorate.long=true}: a million packets in all instead of 2500. */
    private static final int PACKETS = Boolean.getBoolean("quorate.long") ? 250_000 : 2500;

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1})
    void whatStrangersSayChangesNothing(long seed) {
        var cluster = new FuzzedCluster(seed, false);
        int rings = cluster.rings();
        long healthy = cluster.bytes();
        cluster.disturb(PACKETS);
        assertThat(cluster.rings()).as("rings; %s", cluster).isEqualTo(rings);
        assertThat(cluster.bytes()).as("bytes kept; %s", cluster).isLessThan(2 * healthy);
        cluster.heal();
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {2, 3, 4})
    void withOtherSeeds(long seed) {
        whatStrangersSayChangesNothing(seed);
    }
}
