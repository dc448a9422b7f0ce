package org.quorate.simulator.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.Port;

/** Large packets are lost between the halves of a cluster with a quorum device. All times are simulated. */
@Tag("slow")
class SickHalfTest {
    private static final long SETTLE_MILLIS = 40_000;

    private RingWorld world = cluster(2);

    @AfterEach
    void noInvariantIsViolated() {
        assertThat(world.checks.failure()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 1"})
    void theHealthyNodeRecoversTheServicesAndReadmitsItsPeerAfterTheRepair(int healthy, int sick) {
        int rings = node(healthy).rings();
        dropLargePacketsTo(sick);
        world.runFor(120_000);
        assertThat(node(healthy).rings()).as("the device decides only once").isEqualTo(rings + 1);
        assertQuorate(healthy);
        assertThat(machine(healthy).services).containsKeys("sim:b", "sim:c");

        port(sick).repair();
        world.runFor(SETTLE_MILLIS);
        assertQuorate(1, 2);
    }

    @Test
    void theLowestIdContinuesIfBothDirectionsFail() {
        dropLargePacketsTo(1, 2);
        assertQuorate(1);
    }

    @Test
    void theSickNodeContinuesWhenTheHealthyOneDies() {
        dropLargePacketsTo(1);
        machine(2).powerOff("test");
        world.runFor(SETTLE_MILLIS);
        assertQuorate(1);
    }

    @Test
    void theSickNodeContinuesIfOnlyItReachesTheDevice() {
        world.device.cut(machine(1), 300_000);
        world.runFor(SETTLE_MILLIS);
        dropLargePacketsTo(2);
        assertQuorate(2);
    }

    @Test
    void theSickNodeTakesOverWhenTheHealthyOneLosesTheDevice() {
        dropLargePacketsTo(2);
        world.device.cut(machine(1), 300_000);
        world.runFor(90_000);
        assertQuorate(2);
    }

    @Test
    void aRestartOfTheServerDoesNotEndTheQuarantine() {
        dropLargePacketsTo(1);
        var ring = node(2).ring();
        world.device.restart();
        world.runFor(SETTLE_MILLIS);
        assertQuorate(2);
        assertThat(node(2).ring()).isEqualTo(ring);
    }

    @Test
    void aSickSurvivorKeepsTheVoteFromANodeThatReturns() {
        machine(1).powerOff("test");
        world.runFor(SETTLE_MILLIS);
        dropLargePacketsTo(2);
        machine(1).powerOn();
        world.runFor(SETTLE_MILLIS);
        assertQuorate(2);
    }

    @Test
    void aSurvivorLosesItsPriorityAsSoonAsTheReturningNodeHasItsCopy() {
        machine(2).powerOff("test");
        world.runFor(SETTLE_MILLIS);
        machine(2).powerOn();
        for (int i = 0; i < SETTLE_MILLIS && !hasCopyOfBoth(2); i += 10) {
            world.runFor(10);
        }
        assertThat(hasCopyOfBoth(2)).isTrue();
        world.runFor(10);

        dropLargePacketsTo(1);
        assertQuorate(2);
    }

    private boolean hasCopyOfBoth(int id) {
        return node(id).isAlive()
                && node(id).members().size() == 2
                && node(id).tree().isOpen();
    }

    @Test
    void twoHealthyNodesOfFourEvictTwoSickOnes() {
        world = cluster(4);
        dropLargePacketsTo(1, 2);
        assertQuorate(3, 4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHalfOfFourContinuesWithOneNodeOffAndOneSick(boolean sickFirst) {
        world = cluster(4);
        if (sickFirst) {
            dropLargePacketsTo(1);
        }
        machine(2).powerOff("test");
        world.runFor(SETTLE_MILLIS);
        dropLargePacketsTo(1);
        assertQuorate(3, 4);
    }

    @Test
    void aNarrowPortIsNoReasonToEvictAHalf() {
        port(1).limitRate(500_000);
        world.runFor(120_000);
        assertQuorate(1, 2);
    }

    private void dropLargePacketsTo(int... ids) {
        for (int id : ids) {
            port(id).limitSize(300);
        }
        world.runFor(SETTLE_MILLIS);
    }

    private void assertQuorate(Integer... ids) {
        assertThat(world.cluster.nodes())
                .filteredOn(SimulatedNode::isQuorate)
                .allSatisfy(node -> assertThat(node.members()).isEqualTo(List.of(ids)))
                .allSatisfy(node -> assertThat(node.tree().isOpen()).isTrue())
                .extracting(SimulatedNode::id)
                .containsExactly(ids);
    }

    private Machine machine(int id) {
        return world.machines.get(id - 1);
    }

    private SimulatedNode node(int id) {
        return world.node(machine(id));
    }

    private Port port(int id) {
        return world.cluster.network().port(id - 1);
    }

    private static RingWorld cluster(int nodes) {
        var world = LongStream.iterate(1, seed -> seed + 1)
                .mapToObj(seed -> new RingWorld(new HaPlan(seed, 0, Layout.QDEVICE_WATCHDOG, Set.of())))
                .filter(candidate -> candidate.machines.size() == nodes)
                .findFirst()
                .orElseThrow();
        new Operator(world).install();
        world.runFor(20_000);
        world.cluster.client().beginWrites();
        return world;
    }
}
