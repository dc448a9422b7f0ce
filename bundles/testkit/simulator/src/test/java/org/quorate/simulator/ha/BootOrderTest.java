package org.quorate.simulator.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.simulator.node.Client;

/** Two nodes with a quorum device, and three nodes after a rescue, boot one after another. */
@Tag("slow")
class BootOrderTest {
    private static final long SETTLE_MILLIS = 90_000;

    private static RingWorld running(Layout layout, int nodes) {
        var world = LongStream.rangeClosed(1, 100)
                .mapToObj(seed -> new RingWorld(new HaPlan(seed, 0, layout, Set.of(HaFault.ONBOOT_GUEST))))
                .filter(candidate -> candidate.machines.size() == nodes)
                .findFirst()
                .orElseThrow();
        new Operator(world).install();
        world.runFor(SETTLE_MILLIS);
        world.progress.begin();
        world.runFor(SETTLE_MILLIS);
        return world;
    }

    private static void settle(RingWorld world) {
        world.runFor(SETTLE_MILLIS);
        assertThat(world.checks.failure()).isEmpty();
    }

    /** n1 fails, n2 takes its guest over, and then loses power too. */
    private static RingWorld afterTakeover(Layout layout) {
        var world = running(layout, 2);
        var n2 = world.machine("n2");
        world.machine("n1").powerOff("power loss");
        settle(world);
        assertThat(new OnbootGuest(world, n2.process().orElseThrow()).takeOver())
                .isTrue();
        settle(world);
        assertThat(n2.runs(OnbootGuest.ID)).isTrue();
        n2.powerOff("power loss");
        return world;
    }

    @Test
    void theNodeThatFailedFirstStartsNoGuestUntilItHasMetTheOther() {
        var world = afterTakeover(Layout.QDEVICE_WATCHDOG);
        var n1 = world.machine("n1");
        n1.powerOn();
        world.runFor(40_000);
        assertThat(world.node(n1).isQuorate()).isTrue();
        assertThat(n1.services).doesNotContainKey(OnbootGuest.ID);

        world.machine("n2").powerOn();
        settle(world);
        assertThat(n1.services).doesNotContainKey(OnbootGuest.ID);
        assertThat(world.machine("n2").runs(OnbootGuest.ID)).isTrue();
    }

    @Test
    void theExpiredLeaseOfTheOtherNodeReleasesOnlyHaServices() {
        var world = afterTakeover(Layout.QDEVICE_WATCHDOG);
        world.machine("n1").powerOn();
        settle(world);
        assertThat(world.machine("n1").services).containsOnlyKeys("sim:a", "sim:b", "sim:c");
    }

    @Test
    void theLastSurvivorStartsAloneWithoutAnAcknowledgement() {
        var world = afterTakeover(Layout.QDEVICE_WATCHDOG);
        world.machine("n2").powerOn();
        settle(world);
        assertThat(world.machine("n2").runs(OnbootGuest.ID)).isTrue();
    }

    @Test
    void theLastSurvivorStartsAlthoughTheDeviceOfTheFencedNodeHasFailed() {
        var world = afterTakeover(Layout.QDEVICE);
        Arrays.fill(world.machine("n1").deviceFailsUntil, Long.MAX_VALUE);
        world.machine("n2").powerOn();
        settle(world);
        assertThat(world.machine("n2").services).containsKeys(OnbootGuest.ID, "sim:b", "sim:c");
    }

    @Test
    void aHalfThatTheDeviceHasRejectedIsNoSurvivorWhenItGetsTheVoteLater() {
        var world = running(Layout.QDEVICE_WATCHDOG, 2);
        var n1 = world.machine("n1");
        var n2 = world.machine("n2");
        n2.segment = 1;
        world.rewire();
        settle(world);
        n1.powerOff("power loss");
        settle(world);
        assertThat(world.node(n2).isQuorate()).isTrue();
        assertThat(n2.process().orElseThrow().controller.demandStart()).startsWith("n1 may have newer files");
    }

    @Test
    void aHalfReplaysWhatItsRestoredMemberHasForgotten() {
        var world = running(Layout.QDEVICE_WATCHDOG, 4);
        var n1 = world.machine("n1");
        var n2 = world.machine("n2");
        var n3 = world.machine("n3");
        var images = world.cluster.nemesis().images();
        n3.powerOff("power loss");
        world.machine("n4").powerOff("power loss");
        settle(world);
        images.take(world.node(n1));
        settle(world);
        var acknowledged = world.cluster.client().writeOn(world.node(n2));
        world.runFor(1000);
        assertThat(acknowledged.getAsBoolean()).isTrue();

        // The restored node continues with n3, until that copy has more changes than that of n2.
        n1.powerOff("to be restored");
        images.restore(world.node(n1));
        n2.segment = 1;
        n1.powerOn();
        n3.powerOn();
        settle(world);
        for (int i = 0; i < 200; i++) {
            world.cluster.client().createRevocable(world.node(n1));
        }
        settle(world);
        n2.segment = 0;
        world.rewire();
        settle(world);
        assertThat(n1.process().orElseThrow().store.has(Client.path(0))).isTrue();
    }

    /** n2 and n3 fail, and the operator forces quorum on n1. */
    private static RingWorld afterRescue() {
        var world = running(Layout.MAJORITY, 3);
        world.machines.subList(1, 3).forEach(machine -> machine.powerOff("power loss"));
        settle(world);
        world.forceQuorum(world.machine("n1"));
        settle(world);
        return world;
    }

    @Test
    void aMajorityFencesARescuedNodeThatItCannotReach() {
        var world = afterRescue();
        var n1 = world.machine("n1");
        var others = world.machines.subList(1, 3);
        assertThat(n1.services).containsKeys("sim:a", "sim:b", "sim:c");

        n1.segment = 1;
        others.forEach(Machine::powerOn);
        settle(world);
        assertThat(n1.services).isEmpty();
        assertThat(world.checks.allServicesRun()).isTrue();
    }

    @Test
    void aMajorityWaitsForARescuedNodeWhileTheFenceFileIsInvalid() {
        var world = afterRescue();
        var n1 = world.machine("n1");
        var others = world.machines.subList(1, 3);

        world.hasInvalidFenceFile = true;
        n1.segment = 1;
        others.forEach(Machine::powerOn);
        settle(world);
        assertThat(others).allSatisfy(machine -> assertThat(machine.services).isEmpty());

        world.hasInvalidFenceFile = false;
        settle(world);
        assertThat(n1.services).isEmpty();
        assertThat(world.checks.allServicesRun()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyKeepActivePreventsANodeThatBootsWithoutItsLinkFromTakingTheVote(boolean keepsActive) {
        var world = running(Layout.QDEVICE_WATCHDOG, 2);
        world.device.keepsActive = keepsActive;
        var n1 = world.machine("n1");
        n1.powerOff("power loss");
        settle(world);
        n1.segment = 1;
        n1.powerOn();
        world.runFor(SETTLE_MILLIS);
        assertThat(world.checks.failure().map(HaOutcome.Failure::invariant))
                .isEqualTo(Optional.of(HaInvariant.PROGRESS).filter(_ -> !keepsActive));
    }
}
