package org.quorate.ipc.corosync;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.quorate.group.client.RingChange;
import org.quorate.ipc.IpcClient;
import org.quorate.quorum.Quorum;

/** A client of {@code quorum}. */
final class QuorumSession extends CorosyncSession implements ClusterView.Listener {
    private static final int IS_QUORATE = 0;
    private static final int TRACK = 1;
    private static final int STOP_TRACKING = 2;
    private static final int OPEN = 3;
    private static final int OPEN_WITH_MODEL = 4;

    private final ClusterView view;
    private final Supplier<Optional<Quorum>> quorum;

    /** Whether the client has chosen model 1, which has a separate event for the members. */
    private volatile boolean separateNodes;

    QuorumSession(IpcClient client, ClusterView view, Supplier<Optional<Quorum>> quorum) {
        super(client, Map.of(IS_QUORATE, 16, TRACK, 24, STOP_TRACKING, 16, OPEN, 16, OPEN_WITH_MODEL, 24));
        this.view = view;
        this.quorum = quorum;
    }

    @Override
    boolean serve(int id, ByteBuffer request) {
        return reply(
                switch (id) {
                    case IS_QUORATE ->
                        Status.OK
                                .message(0, 32)
                                .putInt(
                                        quorum.get()
                                                        .filter(present ->
                                                                present.status().quorate())
                                                        .isPresent()
                                                ? 1
                                                : 0);
                    case TRACK ->
                        view.track(request.getInt(16), this, this::present).message(1);
                    case STOP_TRACKING -> {
                        close();
                        yield Status.OK.message(2);
                    }
                    case OPEN -> open(4, 0);
                    default -> open(5, request.getInt(16));
                });
    }

    private ByteBuffer open(int replyId, int model) {
        if (model != 0 && model != 1) {
            return Status.INVALID_PARAM.message(replyId, 32);
        }
        separateNodes = model == 1;
        return Status.OK.message(replyId, 32).putInt(view.state().isCounted() ? 1 : 0);
    }

    private void present(ClusterView.State state) {
        sendNodes(new RingChange(state.ring().ring(), state.ring().members(), List.of(), List.of()));
        sendQuorum(state);
    }

    @Override
    public void counted(ClusterView.State previous, ClusterView.State next) {
        boolean newRing = !previous.ring().equals(next.ring());
        if (newRing) {
            sendNodes(next.ring());
        }
        if (newRing || previous.tally().quorate() != next.tally().quorate()) {
            sendQuorum(next);
        }
    }

    private void sendNodes(RingChange ring) {
        if (separateNodes) {
            var event = Status.OK
                    .message(
                            7,
                            64
                                    + 4
                                            * (ring.members().size()
                                                    + ring.joined().size()
                                                    + ring.left().size()))
                    .putInt(24, ring.ring().representative())
                    .putLong(32, ring.ring().sequence())
                    .putInt(40, ring.members().size())
                    .putInt(48, ring.joined().size())
                    .putInt(56, ring.left().size())
                    .position(60);
            List.of(ring.members(), ring.joined(), ring.left()).forEach(nodes -> nodes.forEach(event::putInt));
            client.event(event);
        }
    }

    private void sendQuorum(ClusterView.State state) {
        var ring = state.ring().ring();
        var members = state.ring().members();
        var event = separateNodes
                ? Status.OK
                        .message(6, 56 + 4 * members.size())
                        .putInt(32, ring.representative())
                        .position(40)
                : Status.OK.message(3, 48 + 4 * members.size()).position(32);
        event.putInt(24, state.tally().quorate() ? 1 : 0)
                .putLong(ring.sequence())
                .putInt(members.size());
        members.forEach(event::putInt);
        client.event(event);
    }

    @Override
    public void close() {
        view.remove(this);
    }
}
