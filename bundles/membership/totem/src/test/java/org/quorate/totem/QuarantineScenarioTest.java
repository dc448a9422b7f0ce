package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.totem.frame.QuarantineFrame;
import org.quorate.totem.quarantine.PacketLoss;
import org.quorate.totem.quarantine.PacketLoss.Direction;
import org.quorate.totem.quarantine.Quarantined;
import org.quorate.totem.quarantine.Quarantined.Cause;

/** Checks that one sick node does not stop the others. All times are simulated. */
@Tag("slow")
class QuarantineScenarioTest {
    private static final long MAX_STALL_MILLIS = 5000;
    private static final int STEP_MILLIS = 10;
    private static final int ECHO_FLAGS_OFFSET = 25;
    private static final String PAYLOAD = "x".repeat(1000);

    /** Too long to count as a false exclusion, which would lengthen the heartbeat timeout. */
    private static final long LONG_PAUSE_MILLIS = 5500;

    private SimulatedRing cluster = cluster(3);

    @Test
    void aSlowDiskDoesNotDelayTheReturnOfAPausedNode() {
        start();
        cluster.node(3).fsyncMillis = 5000;
        cluster.node(3).pauseMillis(2000);

        assertThat(longestStall(1, 30)).isLessThan(1500);
        assertMembers(1, 2, 3);
        assertThat(cluster.node(3).blockingWrites).isZero();
    }

    @Test
    void aNodeWithdrawsUntilItsDiskHasStoredAHigherRingId() {
        start();
        cluster.node(3).fsyncMillis = 20_000;
        cluster.node(2).crash();
        cluster.advanceMillis(3000);
        cluster.node(2).start(); // skips its reservation

        assertThat(longestStall(1, 15)).isLessThan(MAX_STALL_MILLIS);
        assertMembers(1, 2);
        assertThat(cluster.node(3).members).containsExactly(3);
        assertThat(cluster.alive())
                .allSatisfy(node -> assertThat(about(3, node.id).cause()).isEqualTo(Cause.DISK));

        assertThat(longestStall(1, 10)).isLessThan(500);
        assertMembers(1, 2, 3);
        assertNoQuarantine();
        assertThat(cluster.node(3).blockingWrites).isZero();
    }

    @Test
    void aRingWhoseDisksAreAllSlowLetsTheNewcomerWait() {
        start();
        cluster.node(2).crash();
        cluster.advanceMillis(3000);
        cluster.node(1).fsyncMillis = 5000;
        cluster.node(3).fsyncMillis = 5000;
        cluster.node(2).start();

        assertThat(longestStall(1, 4)).isLessThan(500);
        assertMembers(1, 3);
        cluster.advanceMillis(8000);
        assertMembers(1, 2, 3);
    }

    @Test
    void theReservationIsRenewedBeforeItRunsOut() {
        start();
        cluster.alive().forEach(node -> node.fsyncMillis = 5000);
        for (int i = 0; i < 600; i++) {
            cluster.node(1).on(new RingEvent.Reform());
            cluster.advanceMillis(100);
            assertMembers(1, 2, 3);
        }
        assertThat(cluster.node(1).ring.sequence()).isGreaterThan(2400);
        assertThat(cluster.alive())
                .allSatisfy(node -> assertThat(node.blockingWrites).isZero());
    }

    @ParameterizedTest
    @CsvSource({
        "3, 3, true, false",
        "3, 1, true, false",
        "3, 2, false, true",
        "3, 3, true, true",
        "5, 2, true, false",
        "7, 7, true, false"
    })
    void aNodeThatLosesLargePacketsIsQuarantinedUntilTheyArrive(int count, int sick, boolean in, boolean out) {
        cluster = cluster(count);
        start();
        int writer = sick == 1 ? 2 : 1;
        cluster.lossRule =
                (from, to, packet) -> packet.length > 200 && from != to && (in && to == sick || out && from == sick);
        cluster.node(sick).send(PAYLOAD);

        assertThat(longestStall(writer, 10)).isLessThan(MAX_STALL_MILLIS);
        int rings = cluster.node(writer).rings;
        assertThat(longestStall(writer, count == 3 ? 70 : 5)).isLessThan(100);
        assertThat(cluster.node(writer).rings).isEqualTo(rings);
        assertThat(cluster.node(writer).members).hasSize(count - 1).doesNotContain(sick);
        assertThat(cluster.alive())
                .allSatisfy(node -> assertThat(about(sick, node.id).cause()).isEqualTo(Cause.LARGE_PACKETS));

        cluster.lossRule = (_, _, _) -> false;
        assertThat(longestStall(writer, 8)).isLessThan(500);
        assertThat(cluster.node(writer).members).hasSize(count);
        assertNoQuarantine();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 7})
    void aNodeThatIsSickFromTheStartDoesNotPreventTheFirstRing(int count) {
        cluster = cluster(count);
        dropLargePacketsTo(3);
        cluster.startAll().advanceMillis(40_000);

        assertThat(longestStall(1, 10)).isLessThan(100);
        assertThat(cluster.node(1).members).hasSize(count - 1).doesNotContain(3);
    }

    @Test
    void aNodeWithANarrowPortIsQuarantined() {
        start();
        cluster.node(3).limitKilobits(800);

        assertThat(longestStall(1, 10)).isLessThan(MAX_STALL_MILLIS);
        assertThat(longestStall(1, 60)).isLessThanOrEqualTo(STEP_MILLIS);
        assertMembers(1, 2);
        assertThat(about(3, 1).cause()).isEqualTo(Cause.SLOW);

        cluster.node(3).limitKilobits(0);
        cluster.advanceMillis(12_000);
        assertMembers(1, 2, 3);
    }

    @Test
    void aNodeThatIsSlowForAMomentStaysAMember() {
        start();
        int rings = cluster.node(1).rings;
        cluster.node(3).limitKilobits(800);
        longestStall(1, 4);
        cluster.node(3).limitKilobits(0);
        longestStall(1, 10);

        assertThat(cluster.node(1).rings).isEqualTo(rings);
    }

    @ParameterizedTest
    @CsvSource({"1, 500", "1, 2000", "1, 5000", "3, 500", "3, 2000", "3, 5000"})
    void theProbesDoNotOverloadNodesThatAreShortOfProcessorTime(int starved, long nanosPerByte) {
        start();
        starve(starved, nanosPerByte);
        int rings = cluster.node(1).rings;

        assertThat(longestStall(1, 30)).isLessThan(MAX_STALL_MILLIS);
        assertThat(cluster.node(1).rings).isEqualTo(rings);
        assertNoQuarantine();
    }

    @Test
    void nodesThatAreShortOfProcessorTimeStillFindASickOne() {
        start();
        starve(3, 1000);
        dropLargePacketsTo(3);
        longestStall(1, 15);

        assertMembers(1, 2);
        assertThat(about(3, 1).cause()).isEqualTo(Cause.LARGE_PACKETS);

        cluster.lossRule = (_, _, _) -> false;
        longestStall(1, 15);
        assertMembers(1, 2, 3);
    }

    @ParameterizedTest
    @ValueSource(longs = {60, 95, 150})
    void aLongRoundTripDoesNotHideASickNode(long latencyMillis) {
        cluster.latencyMillis = latencyMillis;
        start();
        cluster.advanceMillis(5000);
        dropLargePacketsTo(3);
        longestStall(1, 15);
        assertMembers(1, 2);

        cluster.lossRule = (_, _, _) -> false;
        longestStall(1, 15);
        assertMembers(1, 2, 3);
    }

    @Test
    void theCauseFollowsWhatTheProbationFinds() {
        start();
        for (int i = 0; i < 3; i++) {
            cluster.advanceMillis(1500);
            cluster.node(3).pauseMillis(LONG_PAUSE_MILLIS);
            cluster.advanceMillis(LONG_PAUSE_MILLIS + 1000);
        }
        assertThat(about(3, 2).cause()).isEqualTo(Cause.UNSTABLE);

        dropLargePacketsTo(3);
        cluster.advanceMillis(5000);
        assertThat(about(3, 2).cause()).isEqualTo(Cause.LARGE_PACKETS);

        cluster.lossRule = (_, _, _) -> false;
        cluster.node(3).limitKilobits(800);
        cluster.advanceMillis(10_000);
        assertThat(about(3, 2).cause()).isEqualTo(Cause.SLOW);
        assertMembers(1, 2);
    }

    @Test
    void theProbationDoublesUntilANodeThatKeepsPausingStaysOut() {
        start();
        var probations = new ArrayList<Integer>();
        for (int i = 0; i < 20; i++) {
            cluster.node(3).pauseMillis(LONG_PAUSE_MILLIS);
            assertThat(longestStall(1, 3)).isLessThan(i < 12 ? 1500 : 100);
            var what = cluster.node(1).quarantined.get(3);
            if (what != null && !probations.contains(what.probationSeconds())) {
                assertThat(what.cause()).isEqualTo(Cause.UNSTABLE);
                probations.add(what.probationSeconds());
            }
            cluster.advanceMillis(LONG_PAUSE_MILLIS + 10_000);
        }
        assertThat(probations).containsExactly(5, 10, 20);

        cluster.advanceMillis(10_000);
        assertMembers(1, 2, 3);
    }

    @Test
    void aNodeThatWasIsolatedDoesNotBlameTheOthers() {
        start();
        for (int i = 0; i < 2; i++) {
            cluster.cut(1, 2);
            cluster.cut(1, 3);
            cluster.advanceMillis(6000);
            cluster.heal();
            cluster.advanceMillis(3000);
            assertMembers(1, 2, 3);
        }
        cluster.node(3).crash();
        cluster.advanceMillis(3000);
        assertNoQuarantine();
    }

    @Test
    void anOrderlyStopResetsTheBackOff() {
        start();
        for (int seconds : List.of(5, 10)) {
            cluster.lossRule = (_, _, _) -> false;
            cluster.advanceMillis(7000);
            dropLargePacketsTo(3);
            longestStall(1, 5);
            assertThat(about(3, 2).probationSeconds()).isEqualTo(seconds);
        }
        cluster.node(3).on(new RingEvent.Stopping());
        cluster.node(3).crash();
        cluster.advanceMillis(100);
        assertThat(about(3, 2).probationSeconds()).isEqualTo(5);
    }

    @Test
    void orderlyRestartsAreNoFailures() {
        start();
        for (int i = 0; i < 5; i++) {
            cluster.node(3).on(new RingEvent.Stopping());
            cluster.node(3).crash();
            cluster.advanceMillis(1000);
            assertNoQuarantine();
            cluster.node(3).start();
            cluster.advanceMillis(2000);
            assertMembers(1, 2, 3);
        }
    }

    @Test
    void aMemberThatIsNeededForQuorumIsNotEvicted() {
        start();
        cluster.node(2).crash();
        cluster.advanceMillis(3000);
        cluster.node(3).limitKilobits(800);

        assertThat(longestStall(1, 30)).isLessThan(500);
        assertMembers(1, 3);
        assertNoQuarantine();
    }

    @Test
    void aQuarantineEndsWhenTheNodeIsNeededForQuorum() {
        start();
        cluster.node(3).limitKilobits(800);
        longestStall(1, 10);
        assertMembers(1, 2);

        cluster.node(2).crash();
        cluster.advanceMillis(10_000);
        assertMembers(1, 3);

        cluster.node(2).start();
        longestStall(1, 20);
        assertMembers(1, 2);
    }

    @Test
    void twoNodesWithoutADeviceNameTheDirectionOfTheLoss() {
        cluster = cluster(2);
        start();
        dropLargePacketsTo(2);
        longestStall(1, 5);
        assertNoQuarantine();
        assertThat(cluster.losses.get(1)).containsExactly(new PacketLoss(2, Direction.OUTBOUND));
        assertThat(cluster.losses.get(2)).containsExactly(new PacketLoss(1, Direction.INBOUND));

        cluster.lossRule = (_, _, _) -> false;
        cluster.advanceMillis(5000);
        assertThat(cluster.losses.values()).allMatch(List::isEmpty);
    }

    /** The echoes of release 0.3.0 have no flags. Such a node would compete for the device's vote after its eviction. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHalfEvictsOnlyAMemberThatKnowsSuchEvictions(boolean knows) {
        cluster = cluster(2);
        cluster.hasDevice = true;
        start();
        cluster.lossRule = (from, to, packet) -> {
            var frame = QuarantineFrame.of(SimulatedRing.decoded(packet));
            if (!knows && frame != null && frame.code() == QuarantineFrame.ECHO) {
                packet[ECHO_FLAGS_OFFSET] = 0;
            }
            return packet.length > 200 && from == 2 && to == 1;
        };
        longestStall(2, 20);

        assertThat(cluster.node(2).quarantined.keySet()).isEqualTo(knows ? Set.of(1) : Set.of());
    }

    @Test
    void twoSickNodesOfFiveAreQuarantined() {
        cluster = cluster(5);
        start();
        cluster.lossRule = (from, to, packet) -> packet.length > 200 && from != to && to >= 4;

        assertThat(longestStall(1, 10)).isLessThan(MAX_STALL_MILLIS);
        assertMembers(1, 2, 3);
    }

    @Test
    void aNarrowPathBetweenTwoMembersCostsOneOfThem() {
        start();
        cluster.lossRule = (from, to, packet) -> packet.length > 200 && from + to == 4 && from != to;

        longestStall(1, 15);
        int rings = cluster.node(2).rings;
        assertThat(longestStall(2, 60)).isLessThan(100);
        assertThat(cluster.node(2).members).hasSize(2);
        assertThat(cluster.node(2).rings).isEqualTo(rings);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.05, 0.15})
    void lossOnAllLinksSinglesOutNoNode(double loss) {
        start();
        int rings = cluster.node(1).rings;
        cluster.loss = loss;
        longestStall(1, 25);

        assertThat(cluster.node(1).rings).isEqualTo(rings);
    }

    @Test
    void aPauseWithinTheTokenTimeoutIsTolerated() {
        cluster.usesHeartbeats = _ -> false;
        start();
        int rings = cluster.node(1).rings;
        for (int i = 0; i < 30; i++) {
            cluster.node(3).pauseMillis(1500);
            longestStall(1, 2);
        }
        assertThat(cluster.node(1).rings).isEqualTo(rings);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRingWithAnOlderMemberGetsNoProbes(boolean corosync) {
        (corosync ? cluster.leaveNoMark : cluster.withoutHeartbeats).add(2);
        cluster.usesQuarantine = node -> node != 2;
        start();
        var probed = new ArrayList<Integer>();
        cluster.lossRule =
                (_, to, packet) -> QuarantineFrame.of(SimulatedRing.decoded(packet)) != null && probed.add(to);
        cluster.node(3).limitKilobits(800);

        assertThat(longestStall(1, 20)).isLessThan(500);
        assertThat(probed).isEmpty();
        assertMembers(1, 2, 3);
    }

    @Test
    void theQuarantineOfANodeThatIsOffExpires() {
        start();
        dropLargePacketsTo(3);
        longestStall(1, 10);
        assertThat(about(3, 2).decidedBy()).isIn(1, 2);

        cluster.node(3).crash();
        cluster.advanceMillis(65_000);
        assertNoQuarantine();
    }

    /** Node 3 has missed the addition of node 4, so it exchanges no packet with it. It leaves when a ring shows it the newer version. */
    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aNodeThatMissedAnAdditionDoesNotDisplaceTheNewMember(int seed) {
        cluster = cluster(4);
        List.of(1, 2, 4).forEach(other -> cluster.cut(3, other));
        start();
        cluster.advanceMillis(137L * seed);
        cluster.heal();
        cluster.cut(3, 4);

        long withoutQuorum = 0;
        long forming = 0;
        for (int millis = 0; millis < 30_000; millis++) {
            cluster.advanceMillis(1);
            var outdated = cluster.node(3);
            if (outdated.alive && outdated.members.size() > 1) {
                outdated.on(new RingEvent.Stopping());
                outdated.crash();
            }
            withoutQuorum += cluster.node(1).members.containsAll(List.of(1, 2, 4)) ? 0 : 1;
            forming += cluster.node(1).executive.ring().phase() == Ring.Phase.OPERATIONAL ? 0 : 1;
        }
        assertThat(withoutQuorum + forming).isLessThan(MAX_STALL_MILLIS);
    }

    private static SimulatedRing cluster(int count) {
        var cluster = new SimulatedRing(count, count);
        cluster.usesHeartbeats = _ -> true;
        cluster.usesQuarantine = _ -> true;
        return cluster;
    }

    private void start() {
        cluster.startAll().advanceMillis(3000);
    }

    /** Slows down the first nodes. Like a host, they read four packets between two checks of their timers. */
    private void starve(int count, long nanosPerByte) {
        cluster.readAtOnce = 4;
        cluster.alive().stream().limit(count).forEach(node -> node.nanosPerByte = nanosPerByte);
    }

    private void dropLargePacketsTo(int node) {
        cluster.lossRule = (from, to, packet) -> packet.length > 200 && from != to && to == node;
    }

    /** Sends one message after the other, and returns the longest time in milliseconds until all members had one. */
    private long longestStall(int writer, int seconds) {
        var node = cluster.node(writer);
        long longest = 0;
        long waiting = 0;
        var message = "";
        for (int step = 0; step < seconds * 1000 / STEP_MILLIS; step++) {
            if (waiting == 0) {
                cluster.alive().forEach(each -> each.delivered.clear());
                cluster.alive().forEach(each -> each.deliveredIn.clear());
                message = step + PAYLOAD;
                node.send(message);
            }
            cluster.advanceMillis(STEP_MILLIS);
            waiting += STEP_MILLIS;
            longest = Math.max(longest, waiting);
            var expected = writer + ":" + message;
            // A node that joined after the delivery has not missed it.
            if (node.delivered.contains(expected)
                    && node.executive.isSynchronised()
                    && (!node.deliveredIn.containsKey(node.ring)
                            || node.members.stream()
                                    .allMatch(id -> cluster.node(id).delivered.contains(expected)))) {
                waiting = 0;
            }
        }
        return longest;
    }

    private Quarantined about(int sick, int observer) {
        return Objects.requireNonNull(
                cluster.node(observer).quarantined.get(sick), "node " + observer + " knows no quarantine");
    }

    private void assertMembers(Integer... members) {
        for (int id : members) {
            assertThat(cluster.node(id).members).as("members on node " + id).isEqualTo(List.of(members));
        }
    }

    private void assertNoQuarantine() {
        assertThat(cluster.alive())
                .allSatisfy(node -> assertThat(node.quarantined).isEmpty());
    }
}
