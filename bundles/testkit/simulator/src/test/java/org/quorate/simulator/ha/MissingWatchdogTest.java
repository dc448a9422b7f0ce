package org.quorate.simulator.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Machines with services and guests reboot, and their watchdogs are missing or busy afterwards. */
@Tag("slow")
class MissingWatchdogTest {
    private static final int SEEDS = Boolean.getBoolean("quorate.long") ? 20 : 1;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOtherNodesTakeTheServices(boolean busy) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            var world = runningCluster(seed);
            var victim = world.machines.getLast(); // it has the guests
            assertThat(victim.services).isNotEmpty();

            rebootWithoutWatchdog(victim, busy);
            world.runFor(120_000);

            assertThat(world.checks.failure()).as("seed %d", seed).isEmpty();
            assertThat(victim.services).as("seed %d", seed).isEmpty();
            assertThat(world.machines.stream().flatMap(machine -> machine.services.keySet().stream()))
                    .as("seed %d", seed)
                    .containsExactlyInAnyOrderElementsOf(world.services);
            assertThat(world.machines
                            .getFirst()
                            .process()
                            .orElseThrow()
                            .controller
                            .status()
                            .problem())
                    .startsWith(victim + " takes no services");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingStartsUntilTheWatchdogsReturn(boolean busy) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            var world = runningCluster(seed);
            world.machines.forEach(machine -> rebootWithoutWatchdog(machine, busy));
            world.runFor(90_000);
            assertThat(world.machines).as("seed %d", seed).allMatch(machine -> machine.services.isEmpty());

            world.machines.forEach(machine -> machine.watchdogFailsUntil = 0);
            world.runFor(90_000);

            assertThat(world.checks.failure()).as("seed %d", seed).isEmpty();
            assertThat(world.checks.allServicesRun()).as("seed %d", seed).isTrue();
        }
    }

    private static void rebootWithoutWatchdog(Machine machine, boolean busy) {
        machine.powerOff("power loss");
        machine.watchdogFailsUntil = Long.MAX_VALUE;
        machine.watchdogIsBusy = busy;
        machine.powerOn();
    }

    private static RingWorld runningCluster(long seed) {
        var world = new RingWorld(new HaPlan(seed, 0, Layout.WATCHDOG, Set.of(HaFault.GUESTS)));
        new Operator(world).install();
        world.runFor(30_000);
        return world;
    }
}
