package org.quorate.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.simulator.FaultClass;
import org.quorate.simulator.Plan;
import org.quorate.simulator.world.Setting;
import org.quorate.simulator.world.World;

/** The laws that docs/design/scale.md names; all times are the simulated world's. */
@Tag("slow")
class ScaleTest {
    private static final long HOP = 100_000;

    static IntStream sizes() {
        return IntStream.of(3, 8, 12, 16, 32);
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

    @ParameterizedTest
    @EnumSource(names = "PACKET_SIZE")
    void membersThatProbeInTurnsFindASickNode(FaultClass fault) {
        var ids = IntStream.rangeClosed(1, 16).boxed().toList();
        var setting =
                new Setting(ids, 12_100, HOP, World.MILLISECOND, World.MILLISECOND, Setting.Rules.MAJORITY, Set.of());
        var world = new World(new Plan(1, 60, ids.size(), Set.of(), false), setting, false);
        world.begin(false);
        world.run(3 * World.SECOND);
        var healthy = world.nodes().getLast();
        assertThat(healthy.members()).hasSize(16);

        if (fault == FaultClass.PACKET_SIZE) {
            world.network().port(0).limitSize(300);
        } else {
            world.network().port(0).limitRate(800_000);
        }
        world.client().begin();
        while (healthy.members().size() == 16 && world.now() < 20 * World.SECOND) {
            world.run(world.now() + World.SECOND / 10);
        }

        assertThat(healthy.members()).hasSize(15).doesNotContain(1);
    }

    @ParameterizedTest
    @EnumSource(names = "LOW_BANDWIDTH")
    void membersThatProbeInTurnsFindASlowNode(FaultClass fault) {
        membersThatProbeInTurnsFindASickNode(fault);
    }

    /** If each member announced its flush to all others, that alone would take n (n - 1) frames. */
    @Test
    void aWriteTakesFewFramesPerNode() {
        var ids = IntStream.rangeClosed(1, 32).boxed().toList();
        var setting =
                new Setting(ids, 22_500, HOP, World.MILLISECOND, World.MILLISECOND, Setting.Rules.MAJORITY, Set.of());
        var world = new World(new Plan(1, 60, ids.size(), Set.of(), false), setting, false);
        world.begin(false);
        world.run(4 * World.SECOND);
        long before = world.network().sent();
        int writes = 20;
        for (int i = 0; i < writes; i++) {
            var acknowledged = world.client().writeOn(world.nodes().get(i));
            while (!acknowledged.getAsBoolean()) {
                assertThat(world.now()).isLessThan(30 * World.SECOND);
                world.run(world.now() + World.MILLISECOND);
            }
        }

        assertThat((world.network().sent() - before) / writes / ids.size()).isBetween(2L, 10L);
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
