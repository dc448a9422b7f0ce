package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.totem.frame.HoldCancel;
import org.quorate.totem.frame.Token;

/** The token hold in a ring of two corosync nodes and Quorate node 3, which passes the token to the representative. */
class MixedHoldScenarioTest {
    private static final int REPRESENTATIVE = 1;
    private static final int OTHER = 2;
    private static final int OURS = 3;
    private static final int SEQNO_UNCHANGED_CONST = 30;

    /** Covers the rotations between a message and the hold. */
    private static final int IDLE_MICROS = 8000;

    private final SimulatedRing cluster = new SimulatedRing(3, 3);
    private final CorosyncNodes corosync = new CorosyncNodes();

    MixedHoldScenarioTest() {
        cluster.steady = true;
        cluster.leaveNoMark.addAll(List.of(REPRESENTATIVE, OTHER));
        cluster.seeNoMark.addAll(List.of(REPRESENTATIVE, OTHER));
        cluster.startAll().advanceMillis(3000);
        cluster.lossRule = corosync;
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "1, 2", "2, 1", "2, 2", "3, 1", "3, 2"})
    void corosyncNodesKnowOfTheHoldAfterAStall(int sender, int stalled) {
        for (int micros = 0; micros < IDLE_MICROS; micros += 100) {
            send(sender, "m" + micros);
            cluster.advanceMicros(micros);
            cluster.node(stalled).pauseMillis(30);
            cluster.advanceMillis(1000);
            assertThat(corosync.lags).as("stall after %d us", micros).isEmpty();
        }
        assertThat(corosync.holds).isPositive();
    }

    @Test
    void theRingBecomesIdleAlthoughNodesStallRepeatedly() {
        send(OTHER, "last");
        stallRepeatedly(100);
        assertThat(corosync.lags).isEmpty();
        assertThat(corosync.holds).isPositive();
        int before = corosync.rotations;
        stallRepeatedly(100);
        assertThat(corosync.rotations - before).isLessThan(SEQNO_UNCHANGED_CONST);
        assertThat(corosync.cancels).isEqualTo(1);
    }

    @Test
    void noHoldCancelIsSentWithoutARetransmission() {
        for (int i = 0; i < 10; i++) {
            send(OTHER, "m" + i);
            cluster.advanceMillis(2000);
        }
        assertThat(corosync.cancels).isZero();
    }

    /** A corosync node sends no hold cancel here, because the ring is not idle yet. */
    @Test
    void aTokenLostOnTheWayToTheRepresentativeIsRetransmittedEarly() {
        send(OTHER, "first");
        cluster.advanceMillis(2);
        loseToken();
        send(OTHER, "second");
        assertDeliveredWithin(20, "2:second");
    }

    @ParameterizedTest
    @ValueSource(ints = {OTHER, OURS})
    void aSecondLostTokenIsRetransmittedAfterAHoldCancelOrCorosyncsTimeout(int sender) {
        send(OTHER, "first");
        cluster.advanceMillis(2);
        loseToken();
        cluster.advanceMillis(3);
        loseToken();
        cluster.advanceMillis(5);
        var ring = cluster.node(OURS).ring;
        cluster.node(sender).send("second");
        long retransmitMillis = cluster.node(OURS).settings.tokenRetransmitNanos() / 1_000_000;
        assertDeliveredWithin(sender == OURS ? 20 : retransmitMillis, sender + ":second");
        assertThat(cluster.node(OURS).ring).isEqualTo(ring);
    }

    private void stallRepeatedly(int times) {
        for (int i = 0; i < times; i++) {
            cluster.advanceMillis(1);
            cluster.node(OTHER).pauseMillis(30);
            cluster.advanceMillis(30);
        }
    }

    private void send(int sender, String text) {
        corosync.submitting = true;
        cluster.node(sender).send(text);
        corosync.submitting = false;
    }

    private void loseToken() {
        corosync.losesToken = true;
        cluster.advanceMicros(300);
        assertThat(corosync.losesToken).isFalse();
    }

    private void assertDeliveredWithin(long millis, String message) {
        cluster.advanceMillis(millis);
        assertThat(cluster.alive())
                .allSatisfy(node -> assertThat(node.delivered).endsWith(message));
    }

    /**
     * Counts idle visits as corosync does, duplicates included. Nodes 1 and 2 run Quorate's core, so their early retransmissions and
     * repeated hold cancels, which corosync would not send, are dropped.
     */
    private static final class CorosyncNodes implements SimulatedRing.LossRule {
        /** For each hold that the other corosync node did not know of, the visits that it was behind. */
        final List<Integer> lags = new ArrayList<>();

        int holds;
        int rotations;
        int cancels;
        boolean submitting;
        boolean losesToken;

        private final int[] unchanged = new int[OURS + 1];
        private final int[] lastSeq = new int[OURS + 1];
        private final int[] lastTokenSeq = new int[OURS + 1];

        @Override
        public boolean loses(int from, int to, byte[] packet) {
            return switch (SimulatedRing.decoded(packet)) {
                case Token token -> losesToken(from, to, token);
                case HoldCancel _ -> losesCancel(from, to);
                default -> false;
            };
        }

        private boolean losesCancel(int from, int to) {
            if (from != OURS && !submitting) {
                return true;
            }
            unchanged[from] = 0;
            unchanged[to] = 0;
            cancels += from == OURS && to == REPRESENTATIVE ? 1 : 0;
            return false;
        }

        private boolean losesToken(int from, int to, Token token) {
            boolean duplicate = token.tokenSeq() == lastTokenSeq[to];
            if (from == OURS && losesToken) {
                losesToken = false;
                return true;
            }
            if (duplicate && from != OURS) {
                return true;
            }
            lastTokenSeq[to] = token.tokenSeq();
            unchanged[to] = token.seq() == lastSeq[to] ? unchanged[to] + 1 : 0;
            lastSeq[to] = token.seq();
            if (to == REPRESENTATIVE && !duplicate) {
                visitRepresentative();
            }
            return false;
        }

        private void visitRepresentative() {
            rotations++;
            if (unchanged[REPRESENTATIVE] > SEQNO_UNCHANGED_CONST) {
                holds++;
                if (unchanged[OTHER] < SEQNO_UNCHANGED_CONST) {
                    lags.add(SEQNO_UNCHANGED_CONST - unchanged[OTHER]);
                }
            }
        }
    }
}
