package org.quorate.quorum.qnetd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.config.HeuristicsOptions;
import org.quorate.config.QuorumOptions;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.qnetd.Effect.Say;
import org.quorate.quorum.qnetd.Effect.Send;
import org.quorate.ring.RingId;
import org.quorate.spi.quorum.DeviceVotes.Opinion;

/** Uses bytes recorded from a real QNetd server. */
class QnetdSessionTest {
    private static final RingId RING = new RingId(1, 4);
    private static final String RING_OPTION = "000d000c000000010000000000000004";

    private final QnetdSession session = new QnetdSession(settings("ffsplit", List.of(1, 2), 1));

    private static QnetdSettings settings(String algorithm, List<Integer> nodes, long version) {
        var net = new QuorumOptions.Net("host", 5403, "off", algorithm, "lowest");
        return new QnetdSettings(
                net,
                "testclu",
                1,
                nodes,
                version,
                8000,
                new HeuristicsOptions(List.of(), false, Duration.ZERO, Duration.ZERO, Duration.ZERO),
                false);
    }

    private static Message message(String hex) throws IOException {
        var bytes = HexFormat.of().parseHex(hex.replace(" ", ""));
        return Message.read(new DataInputStream(new ByteArrayInputStream(bytes)));
    }

    private static String hex(Effect effect) {
        return effect instanceof Send(var message) ? HexFormat.of().formatHex(message.encode()) : effect.toString();
    }

    private static QuorumStatus status(RingId ring, boolean quorate) {
        return new QuorumStatus(
                "", 1, ring, quorate, 3, 3, 1, 2, Set.of(), List.of(new QuorumStatus.Node(1, 1, "a", "")));
    }

    @BeforeEach
    void isAccepted() throws IOException {
        session.opened(0);
        var effects =
                session.received(message("0004 00000018 0006 0002 0000 0000 0004 00000002 000a 0006 000000010002"));
        assertThat(hex(effects.getFirst()))
                .isEqualTo("000a00000031" + "0000000400000003" + "0012000100" + "000e00080000000000000001"
                        + "001100080009000400000001" + "001100080009000400000002");
        assertThat(effects.getLast()).isEqualTo(new Effect.Accepted());
        effects = session.counted(status(RING, false));
        assertThat(effects.getFirst()).isEqualTo(new Say(Opinion.UNDECIDED, RING));
        assertThat(hex(effects.get(1)))
                .isEqualTo("000a00000029" + "0000000400000004" + "0012000102" + RING_OPTION + "0011000800090004"
                        + "00000001");
    }

    @Test
    void aVoteIsAnsweredWhateverItsRing() throws IOException {
        var effects = session.received(message("000e 0000001d 0000 0004 00000001 0013 0001 01" + RING_OPTION));
        assertThat(effects.getFirst()).isEqualTo(new Say(Opinion.FOR, RING));
        assertThat(hex(effects.getLast())).isEqualTo("000f00000008" + "0000000400000001");
        var other = "000d000c000000010000000000000008";
        effects = session.received(message("000e 0000001d 0000 0004 00000007 0013 0001 01" + other));
        assertThat(hex(effects.getFirst())).isEqualTo("000f00000008" + "0000000400000007");
        assertThat(hex(effects.getLast()))
                .as("asked about its own again")
                .endsWith(RING_OPTION + "001100080009000400000001");
    }

    @Test
    void whatChangesNothingIsNoVote() throws IOException {
        assertThat(session.received(
                        message("000b 00000022 0000 0004 00000005 0012 0001 02 0013 0001 05" + RING_OPTION)))
                .isEmpty();
        assertThat(session.received(
                        message("000b 00000022 0000 0004 00000005 0012 0001 02 0013 0001 02" + RING_OPTION)))
                .containsExactly(new Say(Opinion.AGAINST, RING));
    }

    @ParameterizedTest
    @CsvSource({"ffsplit,01,false", "ffsplit,02,true", "ffsplit,04,true", "lms,01,false", "lms,02,false", "lms,04,true"
    })
    void aBeatRepeatsTheMembershipUntilTheVoteIsFinal(String algorithm, String vote, boolean repeats)
            throws IOException {
        var asking = new QnetdSession(settings(algorithm, List.of(1, 2), 1));
        asking.opened(0);
        asking.received(message("0004 00000018 0006 0002 0000 0000 0004 00000002 000a 0006 000000010003"));
        asking.counted(status(RING, false));
        asking.received(message("000e 0000001d 0000 0004 00000001 0013 0001 " + vote + RING_OPTION));
        assertThat(hex(asking.beat(1).getLast()).contains(RING_OPTION)).isEqualTo(repeats);
    }

    /** The QNetd server gives its vote to others 12 s after it last heard of this node. */
    @Test
    void aVoteIsGoodUntilSoLongAfterTheLastQuestionThatWasAnswered() throws IOException {
        long second = 1_000_000_000;
        assertThat(hex(session.beat(2 * second).getFirst())).isEqualTo("000800000008" + "0000000400000006");
        session.beat(4 * second);
        session.received(message("0009 00000008 0000 0004 00000006"));
        assertThat(hex(session.beat(11 * second).getFirst())).startsWith("0008");
        assertThat(session.beat(12 * second))
                .containsExactly(new Effect.End("the QNetd server is not responding", true));
    }

    @Test
    void otherNodesAreToldOverTheSameConnection() {
        var effects = session.configured(settings("ffsplit", List.of(1), 2));
        assertThat(hex(effects.getFirst()))
                .isEqualTo("000a00000025" + "0000000400000006" + "0012000101" + "000e00080000000000000002"
                        + "001100080009000400000001");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "000e 00010000",
                "000e ffffffff",
                "000e 00000003 000000",
                "000e 00000004 0000 0001",
                "000e 00000008 0000"
            })
    void whatIsNoMessageEndsTheConnection(String hex) {
        assertThatThrownBy(() -> message(hex)).isInstanceOf(IOException.class);
    }

    @Test
    void whatIsNotKnownIsPassedOver() throws IOException {
        var message = message("00ff 00000001 00 0009 0000000d 00ff 0001 07 0000 0004 00000006");
        assertThat(message.kind()).isEqualTo(Kind.ECHO_REPLY);
        assertThat(message.number(Option.SEQUENCE)).hasValue(6);
    }
}
