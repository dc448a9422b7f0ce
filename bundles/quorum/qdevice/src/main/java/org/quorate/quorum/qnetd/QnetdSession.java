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
import org.quorate.spi.quorum.Heuristics.Outcome;

/**
 * Implements the client protocol of one QNetd connection, from {@link Kind#INIT} onwards. A vote applies to the ring
 * that this node reported last. Until such a vote arrives, the server counts as undecided. With heuristics, a
 * new ring is reported only together with their result, so that the server never decides a split on an older one.
 */
final class QnetdSession {
    private static final int INITIAL_LIST = 0;
    private static final int CHANGED_LIST = 1;
    private static final int MEMBERSHIP = 2;
    private static final int QUORUM = 3;

    private static final int MEMBER = 1;
    private static final int DEAD = 2;

    private static final int PASS = 1;
    private static final int FAIL = 2;

    private static final int TIE_LOWEST = 1;
    private static final int TIE_HIGHEST = 2;
    private static final int TIE_NODE = 3;

    /**
     * Validity of a vote, in heartbeat intervals after the last answered echo request was sent. The server declares a
     * silent node failed after 1.5 intervals and gives its vote to others, so the node must drop the vote earlier.
     */
    private static final double LEASE = 1.2;

    private static final long NANOS_OF_MILLI = 1_000_000;

    /**
     * Errors after which a retry may succeed, because the server has not yet noticed that the previous connection
     * closed.
     */
    private static final List<Integer> TRANSIENT_ERRORS = List.of(15, 16, 17);

    private QnetdSettings settings;
    private int sequence = 1;
    private boolean accepted;

    /** The send time of each unanswered echo request, by sequence number. */
    private final SortedMap<Integer, Long> pendingEchoes = new TreeMap<>();

    private long answeredNanos;
    private RingId reportedRing = RingId.NONE;
    private List<Integer> members = List.of();
    private Opinion opinion = Opinion.UNDECIDED;
    private boolean quorate;

    private boolean serverHasHeuristics;
    private boolean awaitingHeuristics;
    private Outcome heuristics = Outcome.UNDEFINED;

    QnetdSession(QnetdSettings settings) {
        this.settings = settings;
    }

    /** Starts the session once the connection is open and, if required, uses TLS. */
    List<Effect> opened(long now) {
        answeredNanos = now;
        return List.of(new Send(next(Kind.INIT)
                .medium(Option.SUPPORTED_MESSAGES, numbers(Kind.values().length))
                .medium(Option.SUPPORTED_OPTIONS, numbers(Option.values().length))
                .number(Option.NODE_ID, settings.nodeId())
                .medium(Option.ALGORITHM, algorithm())
                .number(Option.HEARTBEAT_MILLIS, settings.heartbeatMillis())
                .bytes(Option.TIE_BREAKER, tieBreaker())
                .ring(reportedRing)));
    }

    private static int[] numbers(int count) {
        return IntStream.range(0, count).toArray();
    }

    private int algorithm() {
        return isLms() ? 3 : 1;
    }

    private boolean isLms() {
        return settings.net().algorithm().equals("lms");
    }

    private byte[] tieBreaker() {
        var word = settings.net().tieBreaker();
        int mode = word.equals("lowest") ? TIE_LOWEST : word.equals("highest") ? TIE_HIGHEST : TIE_NODE;
        int node = mode == TIE_NODE ? Integer.parseUnsignedInt(word) : 0;
        return ByteBuffer.allocate(5).put((byte) mode).putInt(node).array();
    }

    private Message next(Kind kind) {
        return Message.of(kind).number(Option.SEQUENCE, ++sequence);
    }

    /** Handles a change of the configured nodes or of the heuristics. */
    List<Effect> configured(QnetdSettings next) {
        boolean rerun = serverHasHeuristics
                && !members.isEmpty()
                && (settings.heuristics().enabled() || next.heuristics().enabled())
                && !settings.heuristics().equals(next.heuristics());
        settings = next;
        if (!accepted) {
            return List.of();
        }
        var list = configuration(CHANGED_LIST);
        return rerun ? List.of(list, new Effect.RunHeuristics()) : List.of(list);
    }

    /** Returns whether heuristics are configured that the server cannot take into account. */
    boolean ignoresHeuristics() {
        return settings.heuristics().enabled() && !serverHasHeuristics;
    }

    /** Handles a result of the heuristics that the last {@link Effect.RunHeuristics} started. */
    List<Effect> checked(Outcome outcome) {
        boolean changed = outcome != heuristics;
        heuristics = outcome;
        if (awaitingHeuristics) {
            awaitingHeuristics = false;
            return List.of(membership(), quorum());
        }
        if (!changed) {
            return List.of();
        }
        // HEURISTICS_CHANGE cannot carry an undefined result.
        return List.of(
                outcome == Outcome.UNDEFINED ? membership() : new Send(withHeuristics(next(Kind.HEURISTICS_CHANGE))));
    }

    private Message withHeuristics(Message message) {
        return switch (heuristics) {
            case UNDEFINED -> message;
            case PASS -> message.small(Option.HEURISTICS, PASS);
            case FAIL -> message.small(Option.HEURISTICS, FAIL);
        };
    }

    private Send configuration(int type) {
        var list = next(Kind.NODE_LIST)
                .small(Option.LIST_TYPE, type)
                .large(Option.CONFIG_VERSION, settings.configVersion());
        settings.nodes().forEach(id -> node(list, id, 0));
        return new Send(list);
    }

    /** Handles a new vote tally of this node. */
    List<Effect> counted(QuorumStatus status) {
        var effects = new ArrayList<Effect>();
        if (!accepted || status.ring().equals(RingId.NONE)) {
            return effects;
        }
        if (!status.ring().equals(reportedRing)) {
            reportedRing = status.ring();
            members = status.nodes().stream().map(QuorumStatus.Node::nodeId).toList();
            effects.add(say(Opinion.UNDECIDED));
            awaitingHeuristics = serverHasHeuristics && settings.heuristics().enabled();
            effects.add(awaitingHeuristics ? new Effect.RunHeuristics() : membership());
        }
        quorate = status.quorate();
        if (!awaitingHeuristics) {
            effects.add(quorum());
        }
        return effects;
    }

    private Send quorum() {
        var quorum = next(Kind.NODE_LIST).small(Option.LIST_TYPE, QUORUM).small(Option.QUORATE, quorate ? 1 : 0);
        for (int id : settings.nodes()) {
            node(quorum, id, members.contains(id) ? MEMBER : DEAD);
        }
        return new Send(quorum);
    }

    private boolean canReportMembership() {
        return !members.isEmpty() && !awaitingHeuristics;
    }

    /** Returns the number of members of the ring that votes apply to. */
    int memberCount() {
        return members.size();
    }

    private Send membership() {
        var list = next(Kind.NODE_LIST).small(Option.LIST_TYPE, MEMBERSHIP).ring(reportedRing);
        members.forEach(id -> node(list, id, 0));
        return new Send(withHeuristics(list));
    }

    private static void node(Message list, int id, int state) {
        var info = Message.of(Kind.NODE_LIST).number(Option.NODE_ID, id);
        list.nested(Option.NODE_INFO, state == 0 ? info : info.small(Option.NODE_STATE, state));
    }

    /** Handles a message from the server. After {@link Kind#INIT_REPLY}, the caller must pass in the latest tally. */
    List<Effect> received(Message message) {
        return switch (message.kind()) {
            case INIT_REPLY -> accepted(message);
            case SERVER_ERROR -> List.of(new End("refused with error " + error(message), isTransient(message)));
            case ECHO_REPLY -> {
                var sent = pendingEchoes.remove(
                        (int) message.number(Option.SEQUENCE).orElse(0));
                answeredNanos = sent == null ? answeredNanos : Math.max(answeredNanos, sent);
                yield List.of();
            }
            case NODE_LIST_REPLY, ASK_FOR_VOTE_REPLY, HEURISTICS_CHANGE_REPLY -> vote(message);
            case VOTE_INFO -> {
                var effects = new ArrayList<>(vote(message));
                int number = (int) message.number(Option.SEQUENCE).orElse(0);
                effects.add(new Send(Message.of(Kind.VOTE_INFO_REPLY).number(Option.SEQUENCE, number)));
                if (!message.isOf(reportedRing) && canReportMembership()) {
                    // The server applies this reply to the new ring and makes no further decision until it is asked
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

    private static boolean isTransient(Message message) {
        return TRANSIENT_ERRORS.contains((int) error(message));
    }

    private List<Effect> accepted(Message reply) {
        if (error(reply) != 0) {
            var why = switch ((int) error(reply)) {
                case 3 -> "the QNetd server requires TLS; set tls: on";
                case 12 ->
                    "the QNetd server does not support algorithm "
                            + settings.net().algorithm();
                case 15 -> "another node uses a different tie_breaker";
                case 16 -> "another node uses a different algorithm";
                case 17 ->
                    "node " + Integer.toUnsignedString(settings.nodeId()) + " is already connected to the QNetd server";
                default -> "error " + error(reply);
            };
            return List.of(new End(why, isTransient(reply)));
        }
        if (!reply.lists(Option.SUPPORTED_ALGORITHMS, algorithm())) {
            return List.of(new End(
                    "the QNetd server does not support algorithm "
                            + settings.net().algorithm(),
                    false));
        }
        accepted = true;
        serverHasHeuristics = reply.lists(Option.SUPPORTED_OPTIONS, Option.HEURISTICS.ordinal());
        if (settings.keepActive() && reply.lists(Option.SUPPORTED_OPTIONS, Option.KEEP_ACTIVE_PARTITION.ordinal())) {
            var option = new Send(next(Kind.SET_OPTION).small(Option.KEEP_ACTIVE_PARTITION, 1));
            return List.of(option, configuration(INITIAL_LIST), new Effect.Accepted());
        }
        return List.of(configuration(INITIAL_LIST), new Effect.Accepted());
    }

    private List<Effect> vote(Message message) {
        if (!message.isOf(reportedRing)) {
            return List.of(); // the vote is for an earlier ring
        }
        return switch ((int) message.number(Option.VOTE).orElse(0)) {
            case 1 -> List.of(say(Opinion.FOR));
            case 2 -> List.of(say(Opinion.AGAINST));
            case 3, 4 -> List.of(say(Opinion.UNDECIDED));
            default -> List.of(); // no change
        };
    }

    private Say say(Opinion next) {
        opinion = next;
        return new Say(next, reportedRing);
    }

    /**
     * Returns whether the server need not be asked again. With ffsplit, a rejection is not final: if the server chooses
     * this partition before the reply to the rejection arrives, it does not send the vote until it is asked again.
     */
    private boolean isFinal() {
        return opinion == Opinion.FOR || (opinion == Opinion.AGAINST && isLms());
    }

    /**
     * Checks the lease and sends an echo request. Call it several times per heartbeat interval. It repeats the
     * membership until the vote is final.
     */
    List<Effect> beat(long now) {
        if (now - answeredNanos > LEASE * settings.heartbeatMillis() * NANOS_OF_MILLI) {
            return List.of(new End("the QNetd server is not responding", true));
        }
        if (!accepted) {
            return List.of();
        }
        var echo = new Send(next(Kind.ECHO));
        pendingEchoes.put(sequence, now);
        return isFinal() || !canReportMembership() ? List.of(echo) : List.of(echo, membership());
    }
}
