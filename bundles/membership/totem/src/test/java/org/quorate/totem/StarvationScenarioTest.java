package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks failure detection among nodes that are short of processor time, at the default timers. All times are simulated. */
@Tag("slow")
class StarvationScenarioTest {
    private static final long TOKEN_MILLIS_OF_THREE = 3650;
    private static final long MINUTE = 60_000;

    private SimulatedRing cluster = new SimulatedRing(1, 3);

    /** Node 1 monitors node 3, and node 2 has to confirm. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aStarvedNodeNeitherDeclaresNorConfirmsAFailure(int starved) {
        start(3, true);
        starve(starved, 10_000);
        cluster.advanceMillis(5000);
        cluster.node(3).pauseMillis(2400);
        cluster.advanceMillis(10_000);

        assertThat(exclusions()).isZero();
    }

    @Test
    void aStarvedNodeStillRemovesADeadOne() {
        start(3, true);
        starve(1, MINUTE);
        cluster.advanceMillis(5000);
        cluster.node(3).crash();

        assertThat(millisUntil(() -> cluster.node(1).members.equals(List.of(1, 2))))
                .isLessThan(TOKEN_MILLIS_OF_THREE + 1000);
    }

    @Test
    void detectionIsFastAgainSoonAfterTheStarvation() {
        start(3, true);
        starve(1, 5000);
        cluster.advanceMillis(16_000);

        assertThat(millisToRemove(3)).isLessThan(1300);
    }

    @Test
    void eachFalseExclusionLengthensTheTimeout() {
        start(3, true);

        assertThat(isExcludedByAPause(3, 1800)).isTrue();
        assertThat(isExcludedByAPause(3, 1800)).isFalse();
        assertThat(isExcludedByAPause(2, 1800)).isFalse();
        assertThat(isExcludedByAPause(3, 2600)).isTrue();
        assertThat(isExcludedByAPause(3, 2600)).isFalse();
    }

    @Test
    void theTokenTimeoutBoundsTheTimeout() {
        start(3, true);
        for (int i = 0; i < 6; i++) {
            assertThat(isExcludedByAPause(3, 4200)).isTrue();
        }

        assertThat(millisToRemove(3)).isBetween(2500L, TOKEN_MILLIS_OF_THREE * 11 / 10);
    }

    @Test
    void aLargeClusterDoesNotWaitForItsWholeTokenTimeout() {
        start(16, true);
        for (int i = 0; i < 5; i++) {
            assertThat(isExcludedByAPause(3, 5000)).isTrue();
        }

        assertThat(millisToRemove(3)).isBetween(4000L, 4600L);
    }

    @Test
    void theTimeoutDecaysStepByStep() {
        start(3, true);
        isExcludedByAPause(3, 2600);
        isExcludedByAPause(3, 2600);

        cluster.advanceMillis(10 * MINUTE);
        assertThat(millisToRemove(3)).isBetween(1900L, 2400L);
        restart(3);
        cluster.advanceMillis(10 * MINUTE);
        assertThat(millisToRemove(3)).isLessThan(1300);
    }

    @Test
    void aRestartOrALongPauseIsNoFalseExclusion() {
        start(3, true);
        millisToRemove(3);
        restart(3);
        assertThat(isExcludedByAPause(3, 20_000)).isTrue();

        assertThat(millisToRemove(3)).isLessThan(1300);
    }

    @Test
    void aShortOutageOfTheNetworkIsAFalseExclusion() {
        start(3, true);
        for (int i = 0; i < 2; i++) {
            cluster.lossRule = (from, to, _) -> (from == 3) != (to == 3);
            cluster.advanceMillis(1700);
            cluster.lossRule = (_, _, _) -> false;
            cluster.advanceMillis(MINUTE);
        }

        assertThat(exclusions()).isOne();
    }

    @Test
    void aNodeDoesNotFormItsOwnRingWhileTheMajorityIsSlowToAnswer() {
        start(3, false);
        cluster.node(3).crash();
        cluster.advanceMillis(2500);
        cluster.node(2).pauseMillis(2000);

        millisUntil(() -> cluster.node(1).members.size() < 3);
        assertThat(cluster.node(1).members).containsExactly(1, 2);
    }

    @Test
    void anIsolatedNodeFormsItsOwnRingSoonerThanCorosync() {
        start(3, false);
        cluster.cut(1, 2);
        cluster.cut(1, 3);

        assertThat(millisUntil(() -> cluster.node(1).members.size() == 1)).isLessThan(TOKEN_MILLIS_OF_THREE * 16 / 10);
    }

    /** As when the host of virtual nodes stalls. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void nodesThatAllOutsleepTheTokenWaitForEachOther(int count) {
        start(count, true);
        cluster.alive().forEach(node -> node.pauseMillis(10_000 + 600L * node.id));
        cluster.advanceMillis(MINUTE);

        assertThat(exclusions()).isZero();
        assertOneRing();
    }

    @Test
    void nodesThatAllOutsleepTheConsensusTimeoutWaitForEachOther() {
        start(3, true);
        cluster.node(2).pauseMillis(10_600);
        cluster.node(3).pauseMillis(11_200);
        cluster.node(1).on(new RingEvent.Reform());
        cluster.node(1).pauseMillis(10_000);
        cluster.advanceMillis(MINUTE);

        assertThat(exclusions()).isZero();
        assertOneRing();
    }

    /** Each node runs for 150 ms at a time, and waits up to 0.3 s in between, or up to 2.5 s in one case of forty. */
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void tenMinutesOfStarvationOnAllNodesExcludeNone(int count) {
        start(count, true);
        var random = new Random(count);
        for (var node : cluster.alive()) {
            for (long at = 0; at < 10 * MINUTE; ) {
                long wait = random.nextInt(at > 5000 && random.nextInt(40) == 0 ? 2500 : 300);
                cluster.laterMillis(at, () -> {
                    node.send("message");
                    node.pauseMillis(wait);
                });
                at += wait + 150;
            }
        }
        cluster.advanceMillis(11 * MINUTE);

        assertThat(exclusions()).isZero();
        assertOneRing();
    }

    private void start(int count, boolean heartbeats) {
        cluster = new SimulatedRing(count, count);
        cluster.usesHeartbeats = _ -> heartbeats;
        cluster.startAll().advanceMillis(5000);
        assertOneRing();
    }

    private void restart(int node) {
        cluster.node(node).start();
        cluster.advanceMillis(5000);
        assertOneRing();
    }

    /** Lets a node run for half of every 300 ms. */
    private void starve(int node, long millis) {
        for (long at = 0; at < millis; at += 300) {
            cluster.laterMillis(at, () -> cluster.node(node).pauseMillis(150));
        }
    }

    private boolean isExcludedByAPause(int node, long millis) {
        long before = exclusions();
        cluster.node(node).pauseMillis(millis);
        cluster.advanceMillis(MINUTE);
        assertOneRing();
        return exclusions() > before;
    }

    /** Returns the highest number of times that one node has lost members. */
    private long exclusions() {
        return cluster.alive().stream()
                .mapToLong(node -> node.views.stream()
                        .filter(view -> view.contains("NODE_DOWN"))
                        .count())
                .max()
                .orElseThrow();
    }

    private void assertOneRing() {
        assertThat(cluster.alive()).allSatisfy(node -> assertThat(node.members).hasSameSizeAs(cluster.alive()));
    }

    private long millisToRemove(int node) {
        cluster.node(node).crash();
        return millisUntil(() -> !cluster.node(1).members.contains(node));
    }

    private long millisUntil(BooleanSupplier condition) {
        for (long millis = 0; millis < MINUTE; millis++) {
            if (condition.getAsBoolean()) {
                return millis;
            }
            cluster.advanceMillis(1);
        }
        throw new AssertionError("not within a minute");
    }
}
