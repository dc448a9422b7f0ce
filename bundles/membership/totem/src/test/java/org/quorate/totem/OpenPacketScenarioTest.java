package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Messages that are delivered at their sender one by one, while the token waits there, leave in one packet. */
class OpenPacketScenarioTest {
    private static final int MULTICAST = 1;

    private final SimulatedRing cluster = new SimulatedRing(3, 3).startAll();
    private final SimulatedRing.Node speaker = cluster.node(1);

    /** The lengths of those that went to node 2. */
    private final List<Integer> packets = new ArrayList<>();

    @Test
    void eachIsDeliveredHereAtOnceAndAllLeaveTogether() {
        letTheTokenRestAtTheSpeaker();
        for (var text : List.of("a", "b", "c")) {
            speaker.send(text, Sequel.MESSAGE);
            assertThat(speaker.delivered).endsWith("1:" + text);
        }
        assertThat(packets).isEmpty();
        assertThat(speaker.executive.ring().keepsBack()).isTrue();
        speaker.send("d", Sequel.ANSWER);
        speaker.on(new RingEvent.Awaited(1));
        assertThat(packets).hasSize(1);
        assertThat(speaker.executive.ring().keepsBack()).isFalse();
        allHave("1:a", "1:b", "1:c", "1:d");
    }

    @Test
    void whatNothingFollowsLeavesAfterAMoment() {
        letTheTokenRestAtTheSpeaker();
        speaker.send("a", Sequel.MESSAGE);
        cluster.advanceMillis(2);
        assertThat(cluster.node(3).delivered).endsWith("1:a");
    }

    @Test
    void othersDoNotWaitForWhatFollows() {
        letTheTokenRestAtTheSpeaker();
        speaker.send("a", Sequel.MESSAGE);
        cluster.node(2).send("other");
        cluster.advanceMicros(700);
        assertThat(cluster.node(2).delivered).containsExactly("1:a", "2:other");
    }

    @Test
    void aMessageThatCannotWaitTakesThoseBeforeItAlong() {
        letTheTokenRestAtTheSpeaker();
        speaker.send("a", Sequel.MESSAGE);
        speaker.send("b", Sequel.ANY);
        assertThat(packets).hasSize(1);
        allHave("1:a", "1:b");
    }

    @Test
    void noPacketGrowsBeyondWhatTheRingCarries() {
        letTheTokenRestAtTheSpeaker();
        var texts = List.of("a".repeat(400), "b".repeat(400), "c".repeat(400), "d".repeat(3000), "e");
        texts.forEach(text -> speaker.send(text, Sequel.MESSAGE));
        allHave(texts.stream().map(text -> "1:" + text).toArray(String[]::new));
        assertThat(packets).allMatch(length -> length < 1500);
    }

    @Test
    void whatIsKeptBackWhenTheRingBreaksIsRecoveredAndDeliveredOnce() {
        letTheTokenRestAtTheSpeaker();
        speaker.send("a", Sequel.MESSAGE);
        speaker.send("b", Sequel.MESSAGE);
        cluster.lossRule = (from, to, packet) -> true;
        speaker.on(new RingEvent.Reform());
        assertThat(speaker.executive.ring().keepsBack()).isFalse();
        cluster.lossRule = (from, to, packet) -> false;
        allHave("1:a", "1:b");
    }

    @Test
    void aNodeThatGoesSendsItFirst() {
        letTheTokenRestAtTheSpeaker();
        speaker.send("a", Sequel.MESSAGE);
        speaker.on(new RingEvent.Stopping());
        assertThat(packets).hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void allDeliverEachMessageOnceAndInOneOrderWhileSomePacketsAreLost(long seed) {
        var random = new Random(seed);
        cluster.advanceMillis(3000);
        cluster.loss = 0.03;
        for (int i = 0; i < 1000; i++) {
            var node = cluster.node(random.nextInt(20) == 0 ? 2 : 1);
            var sequel = Sequel.values()[random.nextInt(3) == 0 ? random.nextInt(3) : Sequel.MESSAGE.ordinal()];
            node.send(i + "x".repeat(random.nextInt(10) == 0 ? random.nextInt(3000) : 0), sequel);
            if (sequel == Sequel.ANSWER) {
                node.on(new RingEvent.Awaited(1));
            }
            cluster.advanceMicros(random.nextInt(400));
        }
        cluster.loss = 0;
        cluster.advanceMillis(3000);
        assertThat(speaker.delivered).hasSize(1000).doesNotHaveDuplicates();
        assertThat(cluster.alive())
                .allSatisfy(node -> assertThat(node.delivered).isEqualTo(speaker.delivered));
    }

    static LongStream seeds() {
        return LongStream.range(0, 5);
    }

    private void letTheTokenRestAtTheSpeaker() {
        cluster.advanceMillis(3000);
        for (int i = 0; i < 3; i++) {
            speaker.send("before", Sequel.ANY);
            cluster.advanceMillis(20);
        }
        assertThat(speaker.executive.ring().atHand()).isTrue();
        cluster.alive().forEach(node -> node.delivered.clear());
        cluster.lossRule = (from, to, packet) -> {
            if (packet[3] == MULTICAST && to == 2) {
                packets.add(packet.length);
            }
            return false;
        };
    }

    private void allHave(String... messages) {
        cluster.advanceMillis(3000);
        assertThat(cluster.alive())
                .allSatisfy(node -> assertThat(node.delivered).containsExactly(messages));
    }
}
