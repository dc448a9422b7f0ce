package org.quorate.events.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.events.EventQuery;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.events.fixture.Log;
import org.quorate.events.store.Selection;

class PeerMessageTest {
    private static PeerMessage transmitted(byte[] body) {
        var bytes = new PeerMessage(PeerMessage.REPLY, -2, 7, body)
                .encode()
                .asReadOnlyBuffer()
                .order(ByteOrder.LITTLE_ENDIAN);
        var message = PeerMessage.decode(bytes).orElseThrow();
        assertThat(List.of(message.kind(), message.target(), message.request()))
                .isEqualTo(List.of(PeerMessage.REPLY, -2, 7L));
        return message;
    }

    @Test
    void aQuerySurvives() throws IOException {
        var query = new EventQuery(Instant.EPOCH, Log.START, Set.of(), Set.of("a", "b.c"), 5);
        assertThat(transmitted(PeerMessage.of(query)).query()).isEqualTo(query);
    }

    @Test
    void aLargeReplyKeepsTheNewestEvents() throws IOException {
        var log = new Log("n1");
        IntStream.range(0, 500).forEach(i -> log.add("a.b", "n", i));
        var body = PeerMessage.of(new Selection(log.events, false, 0), 1000);
        var received = transmitted(body).selection();
        assertThat(body.length).isLessThan(1000);
        assertThat(received.truncated()).isTrue();
        assertThat(received.events()).endsWith(log.events.getLast());
    }

    @Test
    void malformedMessagesAreRefused() {
        assertThat(PeerMessage.decode(ByteBuffer.allocate(12))).isEmpty();
        assertThatThrownBy(() -> transmitted(new byte[24]).query()).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> transmitted(new byte[24]).selection()).isInstanceOf(IOException.class);
    }

    @Test
    void aSlowReplyIsNotTakenForAWrongClock() {
        var sent = Log.START;
        assertThat(Peers.offset(sent, sent.plusSeconds(4), sent.plusSeconds(4))).isZero();
        assertThat(Peers.offset(sent, sent.minusSeconds(59), sent.plusSeconds(2)))
                .isEqualTo(Duration.ofMinutes(-1));
    }

    @Test
    void theLogicalClockIncreasesWhenTheWallClockIsSetBackAndTextsAreBounded() {
        var what = Occurrence.of("a.b", Severity.INFO, "x".repeat(5000));
        var first = new Stamper("n1", 0).stamp(what, Log.START, 0);
        var second = new Stamper("n1", first.clock()).stamp(what, Log.START.minusSeconds(60), 0);
        assertThat(second.clock()).isGreaterThan(first.clock());
        assertThat(second.id()).isNotEqualTo(first.id());
        assertThat(second.what().message()).hasSize(Stamper.MAX_TEXT_CHARS).endsWith("...");
    }

    @Test
    void theRequestOfAFeedIsAlsoAQueryForOlderNodes() throws IOException {
        var request = new PeerMessage(PeerMessage.SELECT, 1, 1, PeerMessage.ofPosition(5_000_001));
        assertThat(request.position()).contains(5_000_001L);
        assertThat(request.query().since()).isEqualTo(Instant.ofEpochSecond(5));
        assertThat(new PeerMessage(PeerMessage.SELECT, 1, 1, PeerMessage.of(request.query())).position())
                .isEmpty();
    }
}
