package org.quorate.ipc.corosync;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.group.client.RingChange;
import org.quorate.ipc.IpcClient;
import org.quorate.quorum.Quorum;
import org.quorate.quorum.QuorumRefusedException;
import org.quorate.quorum.QuorumStatus;

/** A client of {@code votequorum}. It cannot register a quorum device, because the node has its own client for QNetd. */
final class VotequorumSession extends CorosyncSession implements ClusterView.Listener {
    private static final int INFO = 0;
    private static final int SET_EXPECTED = 1;
    private static final int SET_VOTES = 2;
    private static final int TRACK = 3;
    private static final int STOP_TRACKING = 4;

    /** Requests 5 to 9 manage a device. */
    private static final Map<Integer, Integer> SIZES = Map.of(
            INFO, 24, SET_EXPECTED, 24, SET_VOTES, 24, TRACK, 32, STOP_TRACKING, 16, 5, 16, 6, 16, 7, 16, 8, 16, 9, 16);

    private static final int MEMBER = 1;
    private static final int DEAD = 2;
    private static final int DEVICE_REGISTERED = 64;
    private static final Map<String, Integer> DEVICE_FLAGS = Map.of("A", 128, "V", 256, "MW", 512);
    private static final String DEVICE_NAME = "Qdevice";

    private interface Change {
        void apply(Quorum quorum) throws QuorumRefusedException;
    }

    private final ClusterView view;
    private final Supplier<Optional<Quorum>> quorum;
    private volatile long context;
    private boolean tracking;

    VotequorumSession(IpcClient client, ClusterView view, Supplier<Optional<Quorum>> quorum) {
        super(client, SIZES);
        this.view = view;
        this.quorum = quorum;
    }

    @Override
    boolean serve(int id, ByteBuffer request) {
        if (id == INFO) {
            return reply(info(request.getInt(16)));
        }
        var status = switch (id) {
            case SET_EXPECTED -> change(present -> present.expectVotes(request.getInt(16)));
            case SET_VOTES ->
                view.votes().containsKey(request.getInt(20))
                        ? change(present -> present.setVotes(request.getInt(20), request.getInt(16)))
                        : Status.NAME_NOT_FOUND;
            case TRACK -> track(request.getLong(16), request.getInt(24));
            case STOP_TRACKING -> {
                tracking = false;
                yield view.remove(this) ? Status.OK : Status.NOT_EXIST;
            }
            default -> {
                client.warn(
                        "refused to change a quorum device; the node serves quorum.device of corosync.conf itself, so disable corosync-qdevice");
                yield Status.NOT_SUPPORTED;
            }
        };
        return reply(status.message(0));
    }

    private Status change(Change change) {
        var present = quorum.get();
        if (present.isEmpty()) {
            return Status.TRY_AGAIN;
        }
        try {
            change.apply(present.get());
            return Status.OK;
        } catch (QuorumRefusedException e) {
            client.warn(String.valueOf(e.getMessage()));
            return Status.INVALID_PARAM;
        }
    }

    private ByteBuffer info(int wanted) {
        var tally =
                quorum.get().map(Quorum::status).orElseGet(() -> view.state().tally());
        int node = wanted == 0 ? tally.localNodeId() : wanted;
        var member = tally.nodes().stream()
                .filter(candidate -> candidate.nodeId() == node)
                .findFirst();
        var votes = member.map(QuorumStatus.Node::votes)
                .or(() -> Optional.ofNullable(view.votes().get(node)));
        if (votes.isEmpty()) {
            return Status.NOT_EXIST.message(1, 320);
        }
        var reply = Status.OK
                .message(1, 320)
                .putInt(node)
                .putInt(member.isPresent() ? MEMBER : DEAD)
                .putInt(votes.get())
                .putInt(node == tally.localNodeId() ? tally.expectedVotes() : tally.highestExpected())
                .putInt(tally.highestExpected())
                .putInt(tally.totalVotes())
                .putInt(tally.quorum())
                .putInt(flags(tally, node));
        tally.device().ifPresent(device -> reply.putInt(device.votes()).put(DEVICE_NAME.getBytes(UTF_8)));
        return reply;
    }

    private static int flags(QuorumStatus tally, int node) {
        int flags = 0;
        for (var flag : tally.flags()) {
            flags |= switch (flag) {
                case TWO_NODE -> 1;
                case QUORATE -> 2;
                case WAIT_FOR_ALL -> 4;
                case LAST_MAN_STANDING -> 8;
                case AUTO_TIE_BREAKER -> 16;
                case ALLOW_DOWNSCALE -> 32;
                case QDEVICE -> 0;
            };
        }
        var seen = tally.device().map(device -> device.seen().get(node)).orElse("NR");
        if (!seen.equals("NR")) {
            flags |= DEVICE_REGISTERED
                    | Stream.of(seen.split(","))
                            .mapToInt(word -> DEVICE_FLAGS.getOrDefault(word, 0))
                            .sum();
        }
        return flags;
    }

    private Status track(long wanted, int flags) {
        context = tracking ? context : wanted;
        tracking |= (flags & 6) != 0;
        return view.track(flags, this, state -> {
            sendNodes(state.ring());
            sendQuorum(state);
        });
    }

    @Override
    public void counted(ClusterView.State previous, ClusterView.State next) {
        boolean newRing = !previous.ring().equals(next.ring());
        if (newRing) {
            sendNodes(next.ring());
        }
        if (previous.tally().expectedVotes() != next.tally().expectedVotes()) {
            client.event(Status.OK
                    .message(4, 40)
                    .putLong(context)
                    .putInt(next.tally().expectedVotes()));
        }
        if (newRing || previous.tally().quorate() != next.tally().quorate()) {
            sendQuorum(next);
        }
    }

    private void sendNodes(RingChange ring) {
        var event = Status.OK
                .message(5, 56 + 4 * ring.members().size())
                .putLong(24, context)
                .putInt(32, ring.ring().representative())
                .putLong(40, ring.ring().sequence())
                .putInt(48, ring.members().size())
                .position(56);
        ring.members().forEach(event::putInt);
        client.event(event);
    }

    /** A device is listed last, as node 0 with state 0. */
    private void sendQuorum(ClusterView.State state) {
        var nodes = view.votes().keySet();
        int count = nodes.size() + (state.tally().device().isPresent() ? 1 : 0);
        var event = Status.OK
                .message(3, 48 + 8 * count)
                .putInt(24, state.tally().quorate() ? 1 : 0)
                .putLong(32, context)
                .putInt(40, count)
                .position(48);
        nodes.forEach(node -> event.putInt(node).putInt(state.ring().members().contains(node) ? MEMBER : DEAD));
        client.event(event);
    }

    @Override
    public void close() {
        view.remove(this);
    }
}
