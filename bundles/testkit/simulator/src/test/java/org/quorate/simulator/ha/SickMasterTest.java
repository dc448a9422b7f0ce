package org.quorate.simulator.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.simulator.FaultClass;
import org.quorate.simulator.world.Chance;
import org.quorate.simulator.world.World;

/** The HA master of a cluster with watchdogs is sick for two minutes. */
@Tag("slow")
class SickMasterTest {
    private static final int SEEDS = Boolean.getBoolean("quorate.long") ? 14 : 1;
    private static final long SICK_SECONDS = 120;

    @ParameterizedTest
    @EnumSource(from = "SLOW_DISK", to = "CPU_STARVATION")
    void theOtherNodesMakeProgressAndKeepTheirServices(FaultClass fault) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            var world = runningCluster(seed);
            var master = world.machines.getFirst();
            var healthy = world.machines.get(1);
            var services = Map.copyOf(healthy.services);
            assertThat(services).isNotEmpty();

            world.cluster
                    .nemesis()
                    .sickNodes()
                    .begin(fault, world.node(master), SICK_SECONDS * World.SECOND, new Chance(seed, 0));
            world.runFor(SICK_SECONDS * 1000);

            assertThat(world.checks.failure()).as("seed %d", seed).isEmpty();
            assertThat(world.cluster.progress().undisturbedFor(world.node(healthy)))
                    .isGreaterThanOrEqualTo(SICK_SECONDS * World.SECOND);
            assertThat(healthy.services).as("seed %d", seed).containsAllEntriesOf(services);
        }
    }

    /** Its own probes fill its port, so that it seems to be paused. */
    @Test
    void aNodeThatRestartsBehindAVeryNarrowPortIsQuarantined() {
        for (long seed = 3; seed < 3 + SEEDS; seed++) {
            var world = runningCluster(seed);
            var master = world.machines.getFirst();
            world.cluster
                    .nemesis()
                    .sickNodes()
                    .begin(
                            FaultClass.LOW_BANDWIDTH,
                            world.node(master),
                            SICK_SECONDS * World.SECOND,
                            new Chance(seed, 0));
            world.cluster.network().port(0).limitRate(250_000);
            world.runFor(10_000);

            master.endProcess();
            master.startProcessAfter(3000);
            world.runFor(70_000);

            assertThat(world.checks.failure()).as("seed %d", seed).isEmpty();
            assertThat(world.node(world.machines.get(1)).members())
                    .as("seed %d", seed)
                    .doesNotContain(master.id);
        }
    }

    private static RingWorld runningCluster(long seed) {
        var world = new RingWorld(new HaPlan(seed, 0, Layout.WATCHDOG, Set.of()));
        new Operator(world).install();
        world.progress.begin();
        world.runFor(15_000);
        return world;
    }
}
