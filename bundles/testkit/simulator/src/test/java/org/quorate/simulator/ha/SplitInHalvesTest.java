package org.quorate.simulator.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster with watchdogs splits in halves, whose quorum then changes without a new ring. */
@Tag("slow")
class SplitInHalvesTest {
    private static final long SETTLE_MILLIS = 90_000;

    /** Needs four nodes: the device's vote is always expected, so a single node cannot be forced. */
    @Test
    void theForcedHalfStopsItsServicesWhenItLosesTheVoteOfTheDevice() {
        var world = splitAndForce(Layout.QDEVICE_WATCHDOG, 4);
        voteFor(world, 3);
        assertThat(services(half(world, 1))).contains("sim:b", "sim:c");

        voteFor(world, 0);
        assertThat(world.checks.failure()).isEmpty();
        assertThat(services(half(world, 1))).isEmpty();
        assertThat(services(half(world, 0))).contains("sim:b", "sim:c");
    }

    @ParameterizedTest
    @ValueSource(ints = {2})
    void aHalfThatRegainsTheVoteOfTheDeviceWaitsForTheOtherHalf(int nodes) {
        var world = split(Layout.QDEVICE_WATCHDOG, nodes);
        for (int half : List.of(1, 0, 1)) {
            voteFor(world, half * (nodes - 1));
            assertThat(world.checks.failure()).isEmpty();
            assertThat(services(half(world, half))).contains("sim:b", "sim:c");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {4})
    void aHalfOfTwoNodesWaitsToo(int nodes) {
        aHalfThatRegainsTheVoteOfTheDeviceWaitsForTheOtherHalf(nodes);
    }

    @Test
    void theForcedHalfStartsServicesAfterAnAcknowledgementOnAMemberThatIsNotTheMaster() {
        var world = splitAndForce(Layout.WATCHDOG, 4);
        assertThat(services(half(world, 1))).isEmpty();

        var witness = world.machines.getLast().process().orElseThrow();
        for (var machine : half(world, 0)) {
            machine.powerOff("switched off by the operator");
            new SimulatedDevices(world, witness).acknowledge(machine);
        }
        world.runFor(SETTLE_MILLIS);
        assertThat(world.checks.failure()).isEmpty();
        assertThat(services(half(world, 1))).contains("sim:b", "sim:c");
    }

    /** Runs {@code pvecm expected} in the half with the higher node IDs. */
    private static RingWorld splitAndForce(Layout layout, int nodes) {
        var world = split(layout, nodes);
        world.forceQuorum(half(world, 1).getFirst());
        voteFor(world, 0);
        return world;
    }

    private static RingWorld split(Layout layout, int nodes) {
        var world = world(layout, nodes);
        new Operator(world).install();
        world.runFor(SETTLE_MILLIS);
        world.machines.subList(nodes / 2, nodes).forEach(machine -> machine.segment = 1);
        world.rewire();
        world.runFor(SETTLE_MILLIS);
        return world;
    }

    private static RingWorld world(Layout layout, int nodes) {
        return LongStream.rangeClosed(1, 100)
                .mapToObj(seed -> new RingWorld(new HaPlan(seed, 0, layout, Set.of())))
                .filter(world -> world.machines.size() == nodes)
                .findFirst()
                .orElseThrow();
    }

    private static void voteFor(RingWorld world, int index) {
        world.device.favour(Optional.of(world.machines.get(index)));
        world.runFor(SETTLE_MILLIS);
    }

    private static List<Machine> half(RingWorld world, int segment) {
        return world.machines.stream()
                .filter(machine -> machine.segment == segment)
                .toList();
    }

    private static List<String> services(List<Machine> machines) {
        return machines.stream()
                .flatMap(machine -> machine.services.keySet().stream())
                .sorted()
                .toList();
    }
}
