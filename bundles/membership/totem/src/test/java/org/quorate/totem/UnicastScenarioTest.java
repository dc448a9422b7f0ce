package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.totem.frame.Multicast;

/** Messages that go directly to some members. */
class UnicastScenarioTest {
    private final SimulatedRing cluster = new SimulatedRing(1, 4);

    private List<Integer> receiversOf(String text) {
        cluster.advanceMillis(1000);
        return cluster.alive().stream()
                .filter(node -> node.delivered.stream().anyMatch(message -> message.contains(text)))
                .map(node -> node.id)
                .toList();
    }

    @Test
    void onlyTheReceiversGetTheMessageEvenThroughARelay() {
        cluster.startAll().advanceMillis(10_000);
        cluster.cut(1, 3);
        cluster.advanceMillis(10_000);
        cluster.node(1).sendUnordered("reply", 2, 3);
        assertThat(receiversOf("reply")).containsExactly(2, 3);
    }

    @Test
    void aCorosyncNodeGetsAnOrdinaryMessage() {
        cluster.leaveNoMark.add(3);
        cluster.startAll().advanceMillis(10_000);
        cluster.node(1).sendUnordered("reply", 3);
        assertThat(receiversOf("reply")).containsExactly(1, 2, 3, 4);
    }

    @Test
    void aLaterRingDropsTheMessage() {
        cluster.startAll().advanceMillis(10_000);
        var delayed = new ArrayList<byte[]>();
        cluster.lossRule = (_, _, bytes) ->
                SimulatedRing.decoded(bytes) instanceof Multicast packet && packet.isUnicast() && delayed.add(bytes);
        cluster.node(1).sendUnordered("reply", 2, 3);
        cluster.node(2).receive(delayed.getFirst());
        cluster.node(1).on(new RingEvent.Reform());
        cluster.advanceMillis(10_000);
        cluster.node(3).receive(delayed.getLast());
        assertThat(receiversOf("reply")).containsExactly(2);
    }
}
