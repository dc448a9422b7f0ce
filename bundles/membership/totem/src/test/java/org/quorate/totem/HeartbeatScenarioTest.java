package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.totem.frame.Heartbeat;

/** Checks failure detection by heartbeats at the default timers. All times are simulated. */
@Tag("slow")
class HeartbeatScenarioTest {
    private static final long TOKEN_MILLIS_OF_THREE = 3650;

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 16, 32})
    void detectionDoesNotGrowWithTheCluster(int count) {
        for (int seed = 0; seed < 6; seed++) {
            var cluster = start(cluster(seed, count));
            cluster.advanceMillis(37L * seed);
            int rings = cluster.node(3).rings;
            cluster.node(1 + seed % 2).crash();

            assertThat(millisUntilAllHave(cluster, count - 1)).isBetween(850L, 1300L);
            assertThat(cluster.node(3).rings).isEqualTo(rings + 1);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void twoFailuresLeadToOneNewRing(int second) {
        var cluster = start(cluster(second, 7));
        int rings = cluster.node(1).rings;
        cluster.node(2).crash();
        cluster.node(second).crash();

        assertThat(millisUntilAllHave(cluster, 5)).isLessThan(2000);
        assertThat(cluster.node(1).rings).isEqualTo(rings + 1);
    }

    @Test
    void theMajorityOfAPartitionDecidesBeforeTheMinority() {
        var cluster = start(cluster(1, 5));
        cluster.lossRule = (from, to, _) -> (from <= 3) != (to <= 3);

        assertThat(millisUntil(cluster, () -> cluster.node(1).members.size() == 3))
                .isLessThan(2000);
        assertThat(cluster.node(4).members).hasSize(5);
        assertThat(millisUntil(cluster, () -> cluster.node(4).members.size() == 2))
                .isLessThan(1000);
    }

    @Test
    void aMemberThatOthersStillReachIsNotDeclaredFailed() {
        var cluster = start(cluster(1, 4));
        int rings = cluster.node(1).rings;
        cluster.cut(2, 3);
        cluster.advanceMillis(60_000);

        assertNoNewRing(cluster, rings);
    }

    @Test
    void aPausedNodeRejoinsWithoutSplittingTheOthers() {
        var cluster = start(cluster(1, 3));
        cluster.node(3).pauseMillis(2500);
        cluster.advanceMillis(2499);
        assertThat(cluster.node(1).members).containsExactly(1, 2);
        int rings = cluster.node(1).rings;

        assertThat(millisUntilAllHave(cluster, 3)).isLessThan(1000);
        assertThat(cluster.node(1).rings).isEqualTo(rings + 1);
    }

    @Test
    void aPauseOfAllNodesIsNoFailure() {
        var cluster = start(cluster(1, 3));
        int rings = cluster.node(1).rings;
        cluster.alive().forEach(node -> node.pauseMillis(2000 + 100L * node.id));
        cluster.advanceMillis(10_000);

        assertNoNewRing(cluster, rings);
    }

    @Test
    void aTransportSwapMayTakeLongerThanTheHeartbeatTimeout() {
        var cluster = start(cluster(1, 3));
        int rings = cluster.node(1).rings;
        cluster.node(2).transportChanging();
        cluster.node(2).pauseMillis(2500);
        cluster.advanceMillis(10_000);
        assertNoNewRing(cluster, rings);

        cluster.node(2).crash();
        assertThat(millisUntilAllHave(cluster, 2)).isLessThan(1300);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberWithoutSupportReceivesNoHeartbeatAndKeepsTheTokenTimeout(boolean corosync) {
        var cluster = cluster(1, 3);
        cluster.usesHeartbeats = self -> self != 3;
        (corosync ? cluster.leaveNoMark : cluster.withoutHeartbeats).add(3);
        cluster.lossRule = (_, to, packet) -> {
            assertThat(to == 3 && Heartbeat.of(SimulatedRing.decoded(packet)) != null)
                    .isFalse();
            return false;
        };
        start(cluster).node(2).crash();

        assertThat(millisUntilAllHave(cluster, 2)).isGreaterThan(TOKEN_MILLIS_OF_THREE * 2 / 3);
    }

    @Test
    void aMemberWithAnExplicitTokenPreventsAVerdict() {
        var cluster = cluster(1, 3);
        cluster.usesHeartbeats = self -> self != 1;
        start(cluster).node(2).crash();

        assertThat(millisUntilAllHave(cluster, 2)).isGreaterThan(TOKEN_MILLIS_OF_THREE * 2 / 3);
    }

    @Test
    void heartbeatsCanBeEnabledInARunningRing() {
        var cluster = start(new SimulatedRing(1, 3));
        for (var node : cluster.alive()) {
            node.executive.ring().useHeartbeats(true);
            node.on(new RingEvent.Reconfigured(node.settings));
        }
        cluster.node(2).crash();

        assertThat(millisUntilAllHave(cluster, 2)).isLessThan(1300);
    }

    @Test
    void twoMembersKeepTheTokenTimeout() {
        var cluster = start(cluster(1, 2));
        cluster.node(2).crash();

        assertThat(millisUntilAllHave(cluster, 1)).isGreaterThan(2000);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void lossAndShortPausesExcludeNoMember(int count) {
        endure(count, 20);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void lossAndShortPausesExcludeNoMemberInAHundredHours(int count) {
        endure(count, 100 * 60);
    }

    /** Loses 5% of all packets, and pauses a random node for 200 ms at random intervals of 1 s on average. */
    private static void endure(int count, int minutes) {
        var cluster = start(cluster(count, count));
        var random = new Random(count);
        int rings = cluster.node(1).rings;
        cluster.loss = 0.05;
        for (long millis = 0; millis < minutes * 60_000L; ) {
            cluster.node(1 + random.nextInt(count)).send("message");
            cluster.node(1 + random.nextInt(count)).pauseMillis(200);
            int interval = 201 + random.nextInt(1600);
            cluster.advanceMillis(interval);
            millis += interval;
            for (var node : cluster.alive()) {
                node.delivered.clear();
                node.deliveredIn.clear();
            }
        }
        assertNoNewRing(cluster, rings);
    }

    private static void assertNoNewRing(SimulatedRing cluster, int rings) {
        assertThat(cluster.node(1).rings).isEqualTo(rings);
        assertThat(cluster.alive()).allSatisfy(node -> assertThat(node.ring).isEqualTo(cluster.node(1).ring));
    }

    private static SimulatedRing cluster(long seed, int count) {
        var cluster = new SimulatedRing(seed, count);
        cluster.usesHeartbeats = _ -> true;
        return cluster;
    }

    private static SimulatedRing start(SimulatedRing cluster) {
        cluster.startAll().advanceMillis(5000);
        assertThat(cluster.alive()).allSatisfy(node -> assertThat(node.members).hasSameSizeAs(cluster.alive()));
        return cluster;
    }

    private static long millisUntilAllHave(SimulatedRing cluster, int members) {
        return millisUntil(cluster, () -> cluster.alive().stream().allMatch(node -> node.members.size() == members));
    }

    private static long millisUntil(SimulatedRing cluster, BooleanSupplier condition) {
        for (long millis = 0; millis < 10_000; millis++) {
            if (condition.getAsBoolean()) {
                return millis;
            }
            cluster.advanceMillis(1);
        }
        throw new AssertionError("not within 10 s");
    }
}
