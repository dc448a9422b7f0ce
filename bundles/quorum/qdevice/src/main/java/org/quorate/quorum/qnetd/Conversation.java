package org.quorate.quorum.qnetd;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.qnetd.Effect.End;
import org.quorate.quorum.qnetd.Effect.Say;
import org.quorate.quorum.qnetd.Effect.Send;
import org.quorate.ring.RingId;
import org.quorate.spi.quorum.DeviceVotes.Opinion;

/**
 * What is said over one connection, from {@link Kind#INIT} on. A vote counts for the ring that this node has told last; until there is one,
 * the arbiter has not decided.
 */
final class Conversation {
    private static final int INITIAL_LIST = 0;
    private static final int CHANGED_LIST = 1;
    private static final int MEMBERSHIP = 2;
    private static final int QUORUM = 3;

    private static final int MEMBER = 1;
    private static final int DEAD = 2;

    private static final int TIE_LOWEST = 1;
    private static final int TIE_HIGHEST = 2;
    private static final int TIE_NODE = 3;

    /**
     * Heartbeats for which a vote is good after a question that was answered. The arbiter gives a silent node up after one and a half, and
     * its vote to others, so that the node must have let go of it before.
     */
    private static final double LEASE = 1.2;

    private static final long NANOS_OF_MILLI = 1_000_000;

    /** Errors after which the same may succeed: the server has not noticed yet that the connection before is over. */
    private static final List<Integer> PASSING = List.of(15, 16, 17);

    private Arbiter arbiter;
    private int sequence = 1;
    private boolean accepted;

    /** When each question was asked that has no answer yet. */
    private final SortedMap<Integer, Long> asked = new TreeMap<>();

    private long answeredNanos;
    private RingId told = RingId.NONE;
    private List<Integer> members = List.of();
    private boolean decided;

    Conversation(Arbiter arbiter) {
        this.arbiter = arbiter;
    }

    /** The connection is there, and secured if it is to be. */
    List<Effect> opened(long now) {
        answeredNanos = now;
        return List.of(new Send(next(Kind.INIT)
                .medium(Option.SUPPORTED_MESSAGES, numbers(Kind.values().length))
                .medium(Option.SUPPORTED_OPTIONS, numbers(Option.values().length))
                .number(Option.NODE_ID, arbiter.nodeId())
                .medium(Option.ALGORITHM, algorithm())
                .number(Option.HEARTBEAT_MILLIS, arbiter.heartbeatMillis())
                .bytes(Option.TIE_BREAKER, tieBreaker())
                .ring(told)));
    }

    private static int[] numbers(int count) {
        return IntStream.range(0, count).toArray();
    }

    private int algorithm() {
        return arbiter.net().algorithm().equals("lms") ? 3 : 1;
    }

    private byte[] tieBreaker() {
        var word = arbiter.net().tieBreaker();
        int mode = word.equals("lowest") ? TIE_LOWEST : word.equals("highest") ? TIE_HIGHEST : TIE_NODE;
        int node = mode == TIE_NODE ? Integer.parseUnsignedInt(word) : 0;
        return ByteBuffer.allocate(5).put((byte) mode).putInt(node).array();
    }

    private Message next(Kind kind) {
        return Message.of(kind).number(Option.SEQUENCE, ++sequence);
    }

    /** There are other nodes. */
    List<Effect> configured(Arbiter next) {
        arbiter = next;
        return accepted ? List.of(configuration(CHANGED_LIST)) : List.of();
    }

    private Send configuration(int type) {
        var list = next(Kind.NODE_LIST)
                .small(Option.LIST_TYPE, type)
                .large(Option.CONFIG_VERSION, arbiter.configVersion());
        arbiter.nodes().forEach(id -> node(list, id, 0));
        return new Send(list);
    }

    /** This node's votes were counted. */
    List<Effect> counted(QuorumStatus status) {
        var effects = new ArrayList<Effect>();
        if (!accepted || status.ring().equals(RingId.NONE)) {
            return effects;
        }
        if (!status.ring().equals(told)) {
            told = status.ring();
            members = status.nodes().stream().map(QuorumStatus.Node::nodeId).toList();
            decided = false;
            effects.add(new Say(Opinion.UNDECIDED, told));
            effects.add(membership());
        }
        var quorum =
                next(Kind.NODE_LIST).small(Option.LIST_TYPE, QUORUM).small(Option.QUORATE, status.quorate() ? 1 : 0);
        for (int id : arbiter.nodes()) {
            node(quorum, id, members.contains(id) ? MEMBER : DEAD);
        }
        effects.add(new Send(quorum));
        return effects;
    }

    private Send membership() {
        var list = next(Kind.NODE_LIST).small(Option.LIST_TYPE, MEMBERSHIP).ring(told);
        members.forEach(id -> node(list, id, 0));
        return new Send(list);
    }

    private static void node(Message list, int id, int state) {
        var info = Message.of(Kind.NODE_LIST).number(Option.NODE_ID, id);
        list.nested(Option.NODE_INFO, state == 0 ? info : info.small(Option.NODE_STATE, state));
    }

    /** A message has come. After {@link Kind#INIT_REPLY} the votes are to be told as they were counted last. */
    List<Effect> received(Message message) {
        return switch (message.kind()) {
            case INIT_REPLY -> accepted(message);
            case SERVER_ERROR -> List.of(new End("refused with error " + error(message), isPassing(message)));
            case ECHO_REPLY -> {
                var sent = asked.remove((int) message.number(Option.SEQUENCE).orElse(0));
                answeredNanos = sent == null ? answeredNanos : Math.max(answeredNanos, sent);
                yield List.of();
            }
            case NODE_LIST_REPLY, ASK_FOR_VOTE_REPLY, HEURISTICS_CHANGE_REPLY -> vote(message);
            case VOTE_INFO -> {
                var effects = new ArrayList<>(vote(message));
                int number = (int) message.number(Option.SEQUENCE).orElse(0);
                effects.add(new Send(Message.of(Kind.VOTE_INFO_REPLY).number(Option.SEQUENCE, number)));
                if (!message.isOf(told) && !members.isEmpty()) {
                    // It takes that answer for one about the new ring, and decides nothing more unless it is asked
                    // again.
                    effects.add(membership());
                }
                yield effects;
            }
            case SET_OPTION_REPLY -> List.of();
            case PREINIT,
                    PREINIT_REPLY,
                    START_TLS,
                    INIT,
                    SET_OPTION,
                    ECHO,
                    NODE_LIST,
                    ASK_FOR_VOTE,
                    VOTE_INFO_REPLY,
                    HEURISTICS_CHANGE ->
                List.of(new End("the QNetd server sent " + message + ", which only a client may send", true));
        };
    }

    private static long error(Message message) {
        return message.number(Option.ERROR).orElse(0);
    }

    private static boolean isPassing(Message message) {
        return PASSING.contains((int) error(message));
    }

    private List<Effect> accepted(Message reply) {
        if (error(reply) != 0) {
            var why = switch ((int) error(reply)) {
                case 3 -> "the QNetd server requires TLS; set tls: on";
                case 12 ->
                    "the QNetd server does not support algorithm "
                            + arbiter.net().algorithm();
                case 15 -> "another node uses a different tie_breaker";
                case 16 -> "another node uses a different algorithm";
                case 17 ->
                    "node " + Integer.toUnsignedString(arbiter.nodeId()) + " is already connected to the QNetd server";
                default -> "error " + error(reply);
            };
            return List.of(new End(why, isPassing(reply)));
        }
        if (!reply.lists(Option.SUPPORTED_ALGORITHMS, algorithm())) {
            return List.of(new End(
                    "the QNetd server does not support algorithm "
                            + arbiter.net().algorithm(),
                    false));
        }
        accepted = true;
        return List.of(configuration(INITIAL_LIST), new Effect.Accepted());
    }

    private List<Effect> vote(Message message) {
        if (!message.isOf(told)) {
            return List.of(); // of a ring that is over
        }
        int vote = (int) message.number(Option.VOTE).orElse(0);
        decided |= vote == 1 || vote == 2;
        return switch (vote) {
            case 1 -> List.of(new Say(Opinion.FOR, told));
            case 2 -> List.of(new Say(Opinion.AGAINST, told));
            case 3, 4 -> List.of(new Say(Opinion.UNDECIDED, told));
            default -> List.of(); // as before
        };
    }

    /** To be called several times in a heartbeat. Who has not decided is asked once more. */
    List<Effect> beat(long now) {
        if (now - answeredNanos > LEASE * arbiter.heartbeatMillis() * NANOS_OF_MILLI) {
            return List.of(new End("the QNetd server is not responding", true));
        }
        if (!accepted) {
            return List.of();
        }
        var echo = new Send(next(Kind.ECHO));
        asked.put(sequence, now);
        return decided || members.isEmpty() ? List.of(echo) : List.of(echo, membership());
    }
}
