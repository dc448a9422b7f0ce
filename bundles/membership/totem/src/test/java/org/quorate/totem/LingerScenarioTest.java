package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that alone speaks, one message at a time, finds the token where it left it. */
class LingerScenarioTest {
    private static final int NODES = 3;

    /** From a delivery to the next message, as of a program that waits for each. */
    private static final int THOUGHT_MICROS = 20;

    private static final int ROTATION_MICROS = 3 * 80;

    @Test
    void mostMessagesOfWhoSpeaksAloneWaitForNoToken() {
        for (int speaker = 1; speaker <= NODES; speaker++) {
            var cluster = idle();
            int atOnce = 0;
            for (int i = 0; i < 100; i++) {
                atOnce += say(cluster, speaker, i) == 0 ? 1 : 0;
            }
            assertThat(atOnce).isGreaterThan(75);
            cluster.advanceMillis(1);
            assertThat(cluster.alive())
                    .allSatisfy(node -> assertThat(node.delivered).hasSize(100));
        }
    }

    @Test
    void othersWhoBeginToSpeakWaitForAMomentOnly() {
        for (int other = 2; other <= NODES; other++) {
            for (int before = 1; before <= 20; before++) {
                var cluster = idle();
                for (int i = 0; i < before; i++) {
                    say(cluster, 1, i);
                }
                assertThat(say(cluster, other, 0)).isLessThan(3 * ROTATION_MICROS);
            }
        }
    }

    /** What is sent while the token stays was received by nobody for certain, however often it was looked at here. */
    @Test
    void whatWasSentMeanwhileIsKeptForThoseWhoLackIt() {
        var cluster = idle();
        cluster.lossRule = (from, to, packet) -> packet[3] == 1 && to == 3;
        for (int i = 0; i < 10; i++) {
            say(cluster, 1, i);
        }
        cluster.lossRule = (from, to, packet) -> false;
        cluster.advanceMillis(50);
        assertThat(cluster.node(3).delivered).hasSize(10).isEqualTo(cluster.node(1).delivered);
        assertThat(cluster.node(3).rings).isEqualTo(cluster.node(1).rings);
    }

    @Test
    void theTokenGoesOnAtOnceIfSomebodyWaitsForAllToHaveTheMessage() {
        var cluster = idle();
        var tokens = countTokens(cluster);
        int atOnce = 0;
        for (int i = 0; i < 20; i++) {
            say(cluster, 1, i);
            int before = tokens.get();
            cluster.node(1).on(new RingEvent.Awaited(1));
            atOnce += tokens.get() - before;
            cluster.advanceMicros(ROTATION_MICROS);
        }
        assertThat(atOnce).isGreaterThan(15);
    }

    /** Also if it is not here yet when the message is. */
    @Test
    void theTokenTakesAnAwaitedMessageAlongAndDoesNotWaitForAnother() {
        var cluster = idle();
        var tokens = countTokens(cluster);
        int rounds = 0;
        for (int i = 0; i < 100; i++) {
            var speaker = cluster.node(1);
            speaker.send("m" + i);
            speaker.on(new RingEvent.Awaited(1));
            int before = tokens.get();
            cluster.advanceMicros(ROTATION_MICROS + i); // it comes back meanwhile, or not yet
            rounds += tokens.get() - before >= NODES - 1 ? 1 : 0;
        }
        assertThat(rounds).isGreaterThan(95);
    }

    /** The rotation that carries the message is followed by four idle ones. */
    @Test
    void theTokenIsHeldAgainFiveRotationsAfterAnIsolatedMessage() {
        for (int speaker = 1; speaker <= NODES; speaker++) {
            var cluster = idle();
            for (int i = -1; i <= 0; i++) {
                say(cluster, speaker, i);
                cluster.advanceMillis(20);
            }
            var tokens = countTokens(cluster);
            for (int i = 1; i <= 10; i++) {
                say(cluster, speaker, i);
                cluster.advanceMillis(2);
            }
            assertThat(tokens).hasValue(10 * 5 * NODES);
        }
    }

    /** An empty file is made, and then filled, which all must receive. One rotation brings the token, and one confirms the receipt. */
    @Test
    void aFileOfWhoSpeaksAloneCostsTwoRotations() {
        var cluster = idle();
        for (int i = -10; i < 0; i++) {
            makeFile(cluster, i);
        }
        var tokens = countTokens(cluster);
        for (int i = 0; i < 100; i++) {
            makeFile(cluster, i);
        }
        assertThat(tokens).hasValue(2 * 100 * NODES);
    }

    private static void makeFile(SimulatedRing cluster, int number) {
        var speaker = cluster.node(1);
        int before = speaker.executive.ring().heldByAll();
        say(cluster, 1, 2 * number);
        say(cluster, 1, 2 * number + 1);
        cluster.advanceMicros(ROTATION_MICROS / NODES); // the token does not overtake it
        speaker.on(new RingEvent.Awaited(1));
        for (int micros = 0; speaker.executive.ring().heldByAll() < before + 2; micros++) {
            assertThat(micros).isLessThan(100_000);
            cluster.advanceMicros(1);
        }
        speaker.on(new RingEvent.AwaitedUpTo(before + 2)); // by who has it delivered, which can be late
        cluster.advanceMicros(THOUGHT_MICROS);
    }

    /** A program that does not wait is as fast as ever: the token goes round, and takes along what has gathered. */
    @Test
    void theTokenDoesNotWaitForWhoSendsWithoutWaiting() {
        var cluster = idle();
        var tokens = countTokens(cluster);
        for (int i = 0; i < 10_000; i++) {
            cluster.node(1).send("m" + i);
            cluster.advanceMicros(10);
        }
        assertThat(tokens).hasValueGreaterThan(100_000 / ROTATION_MICROS * NODES * 9 / 10);
    }

    /** What is more than one node may send on a visit goes at once if nobody else has anything to say, and so in each rotation. */
    @ParameterizedTest
    @CsvSource({"45, 1", "145, 3"})
    void whoSpeaksAloneHasTheWholeWindow(int packets, int rotations) {
        var cluster = idle();
        var tokens = countTokens(cluster);
        var packet = "x".repeat(1000);
        for (int i = 0; i < packets; i++) {
            cluster.node(1).send(packet);
        }
        for (int micros = 0; cluster.node(3).delivered.size() < packets; micros++) {
            assertThat(micros).isLessThan(100_000);
            cluster.advanceMicros(1);
        }
        assertThat(tokens).hasValueLessThan((rotations + 1) * NODES);
    }

    /** Programs on all nodes that each wait for their message and then think: however long that is, nobody waits for their thoughts. */
    @Test
    void whoSpeaksInTurnWithOthersWaitsForOneRotationOnly() {
        for (int thought : new int[] {0, 20, 100, 300, 700, 1500, 3000}) {
            var waits = IntStream.rangeClosed(1, 9)
                    .mapToLong(seed -> longestWait(seed, thought))
                    .sorted()
                    .boxed()
                    .toList();
            var description = "longest waits " + waits + " with pauses of " + thought + " µs";
            assertThat(waits.get(waits.size() / 2)).as(description).isLessThan(2 * ROTATION_MICROS);
            assertThat(waits.getLast()).as(description).isLessThan(3 * ROTATION_MICROS);
        }
    }

    private static long longestWait(long seed, int thought) {
        var cluster = idle(seed);
        var programs = IntStream.rangeClosed(1, NODES)
                .mapToObj(id -> new Program(cluster.node(id)))
                .toList();
        for (int micros = 0; micros < 200_000; micros++) {
            for (var program : programs) {
                program.goOn(micros, thought);
            }
            cluster.advanceMicros(1);
        }
        assertThat(programs).allMatch(program -> program.longest > 0);
        return programs.stream().mapToLong(program -> program.longest).max().orElseThrow();
    }

    /** Sends a message, waits for it, thinks, and sends the next one. */
    private static final class Program {
        private final SimulatedRing.Node node;
        private int seen;
        private int sentAt = -1;
        private int nextAt;
        private int longest;

        Program(SimulatedRing.Node node) {
            this.node = node;
        }

        void goOn(int micros, int thought) {
            if (sentAt < 0 && micros >= nextAt) {
                node.send("m" + micros);
                sentAt = micros;
            } else if (sentAt >= 0 && hasHeardItself()) {
                longest = Math.max(longest, micros - sentAt);
                sentAt = -1;
                nextAt = micros + thought;
            }
        }

        private boolean hasHeardItself() {
            var own = node.id + ":m" + sentAt;
            var news = node.delivered.subList(seen, node.delivered.size());
            boolean heard = news.contains(own);
            seen = node.delivered.size();
            return heard;
        }
    }

    private static SimulatedRing idle() {
        return idle(3);
    }

    private static SimulatedRing idle(long seed) {
        var cluster = new SimulatedRing(seed, NODES).startAll();
        cluster.advanceMillis(3000);
        return cluster;
    }

    private static AtomicInteger countTokens(SimulatedRing cluster) {
        var tokens = new AtomicInteger();
        cluster.lossRule = (from, to, packet) -> {
            tokens.addAndGet(packet[3] == 0 ? 1 : 0);
            return false;
        };
        return tokens;
    }

    /** Sends one message and answers how long it took to come back, in microseconds. */
    private static int say(SimulatedRing cluster, int speaker, int number) {
        var node = cluster.node(speaker);
        int before = node.delivered.size();
        node.send("m" + number);
        int micros = 0;
        while (node.delivered.size() == before) {
            assertThat(micros).isLessThan(100_000);
            cluster.advanceMicros(1);
            micros++;
        }
        cluster.advanceMicros(THOUGHT_MICROS);
        return micros;
    }
}
