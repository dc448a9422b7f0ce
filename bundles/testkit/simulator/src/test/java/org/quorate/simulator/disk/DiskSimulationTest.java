package org.quorate.simulator.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.simulator.FreshSeeds;

/** Runs fixed and fresh seeds: 15 of each, or 1500 with {@code quorate.long}; {@code -Dquorate.seeds} sets another number. */
@Tag("slow")
class DiskSimulationTest {
    private static final int SEEDS =
            Integer.getInteger("quorate.seeds", Boolean.getBoolean("quorate.long") ? 1500 : 15);
    private static final long SETTLING_MILLIS = 6L * DiskWorld.TIMEOUT_MILLIS;

    @Test
    void twoSidesAreNeverQuorateAndTheSurvivingHalfAlwaysIs() {
        long checks = LongStream.concat(LongStream.rangeClosed(1, SEEDS), FreshSeeds.stream(SEEDS))
                .map(seed -> {
                    try {
                        return faultsAndRecovery(seed);
                    } catch (RuntimeException | AssertionError e) {
                        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
                    }
                })
                .filter(count -> count > 0)
                .count();
        assertThat(checks).as("runs in which the disk decided amid faults").isGreaterThan(SEEDS);
    }

    private static long faultsAndRecovery(long seed) {
        var world = DiskRun.run(seed, List.of(DiskFault.values()));
        long checks = world.diskChecks;
        int size = world.sides.length;
        boolean shared = DiskRun.heal(world);
        assertThat(world.quorateNodes()).hasSize(size);
        if (shared && size % 2 == 0) {
            Arrays.setAll(world.sides, i -> 2 * i / size);
            world.run(SETTLING_MILLIS);
            var winners = world.quorateNodes();
            assertThat(winners).isIn(ids(1, size / 2), ids(size / 2 + 1, size));
            winners.forEach(id -> world.nodes.get(id - 1).alive = false);
            world.run(SETTLING_MILLIS);
            assertThat(world.quorateNodes()).hasSize(size / 2);
        }
        return checks;
    }

    private static List<Integer> ids(int first, int last) {
        return IntStream.rangeClosed(first, last).boxed().toList();
    }

    private static DiskWorld twoNodes(boolean startAlone) {
        var world = new DiskWorld(1, 2, startAlone);
        world.run(SETTLING_MILLIS);
        return world;
    }

    private static List<Integer> afterSplit(DiskWorld world) {
        world.sides[1] = 1;
        world.run(SETTLING_MILLIS);
        return world.quorateNodes();
    }

    @Test
    void theLowestNodeIdWinsATie() {
        assertThat(afterSplit(twoNodes(false))).containsExactly(1);
    }

    @Test
    void heuristicsOutrankTheNodeIdAndTheHolder() {
        var world = twoNodes(false);
        world.nodes.getFirst().fit = false;
        assertThat(afterSplit(world)).containsExactly(2);
        world.nodes.getFirst().fit = true;
        assertThat(afterSplit(world)).as("the holder keeps the vote").containsExactly(2);
        world.nodes.getLast().fit = false;
        assertThat(afterSplit(world)).containsExactly(1);
    }

    @Test
    void theNodeThatReachesTheDiskWins() {
        var world = twoNodes(false);
        world.paths.getFirst().lostUntil = Long.MAX_VALUE;
        assertThat(afterSplit(world)).containsExactly(2);
    }

    @Test
    void connectedNodesDoNotNeedTheDisk() {
        var world = twoNodes(false);
        world.paths.forEach(path -> path.lostUntil = Long.MAX_VALUE);
        world.run(SETTLING_MILLIS);
        assertThat(world.quorateNodes()).containsExactly(1, 2);
        assertThat(afterSplit(world)).isEmpty();
    }

    @Test
    void aNodeStartsAloneOnlyIfThatIsConfigured() {
        for (boolean startAlone : List.of(false, true)) {
            var world = twoNodes(startAlone);
            world.nodes.forEach(node -> node.alive = false);
            world.start(1);
            world.run(SETTLING_MILLIS);
            assertThat(world.quorateNodes()).isEqualTo(startAlone ? List.of(2) : List.of());
        }
    }
}
