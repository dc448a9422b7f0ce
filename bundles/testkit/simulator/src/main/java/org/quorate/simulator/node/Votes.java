package org.quorate.simulator.node;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.replica.RingVotes;
import org.quorate.quorum.votes.DeviceVote;
import org.quorate.quorum.votes.VoteCount;
import org.quorate.quorum.votes.VoteEffect;
import org.quorate.quorum.votes.VoteEvent;
import org.quorate.quorum.votes.VoteQuorum;
import org.quorate.quorum.votes.VoteRules;
import org.quorate.quorum.wire.MalformedMessageException;
import org.quorate.quorum.wire.VoteCodec;
import org.quorate.simulator.Invariant;
import org.quorate.totem.frame.RingId;
import org.quorate.totem.quarantine.DeviceBacking;
import org.quorate.totem.service.Message;
import org.quorate.totem.service.Service;

/** Service 5 around the core of votes, as {@code VotequorumEngine} runs it. */
final class Votes implements Service {
    private static final int ID = 5;

    private final SimulatedNode node;
    private final VoteRules rules;
    private final VoteQuorum core;
    private final Map<Integer, Integer> configured;
    private long ring;
    private long countedRing = -1;
    private @Nullable VoteCount counted;
    private RingVotes forTree = RingVotes.NONE;

    Votes(SimulatedNode node, boolean mayVote) {
        this.node = node;
        var setting = node.world().setting();
        this.rules = setting.votes(node.id());
        this.core = new VoteQuorum(mayVote ? rules : rules.withoutVotes(), 0);
        this.configured = setting.ids().stream()
                .collect(Collectors.toUnmodifiableMap(
                        id -> id, id -> setting.votes(id).localVotes()));
    }

    /** What the replica of the tree knows of the count. */
    RingVotes forTree() {
        var count = core.count();
        if (count != counted || ring != forTree.ring()) {
            counted = count;
            forTree = new RingVotes(
                    count.quorate(),
                    ring,
                    configured,
                    count.members(),
                    count.totalVotes() - count.quorum(),
                    count.deviceVotes(),
                    switch (count.devices().getOrDefault(node.id(), DeviceVote.ABSENT)) {
                        case FOR -> RingVotes.Device.FOR;
                        case ASKED -> RingVotes.Device.UNDECIDED;
                        case ABSENT, SILENT, AGAINST -> RingVotes.Device.OTHER;
                    });
        }
        return forTree;
    }

    /** Returns whether the nodes hold more than half of the configured votes. */
    boolean isMajority(Collection<Integer> nodes) {
        int margin = 0;
        for (var entry : configured.entrySet()) {
            margin += nodes.contains(entry.getKey()) ? entry.getValue() : -entry.getValue();
        }
        return margin > 0;
    }

    /** Returns whether the device would make the nodes quorate, as {@code QuarantineState} does. */
    DeviceBacking deviceBacking(Collection<Integer> nodes) {
        if (rules.deviceVotes() == 0 || 2 * sum(configured, nodes) < sum(configured, configured.keySet())) {
            return DeviceBacking.NONE;
        }
        if (countedRing != ring) {
            return DeviceBacking.UNCOUNTED;
        }
        var count = core.count();
        return count.quorate()
                        && count.devices().get(node.id()) == DeviceVote.FOR
                        && sum(count.members(), nodes) + count.deviceVotes() >= count.quorum()
                ? DeviceBacking.VOTING
                : DeviceBacking.MISSING;
    }

    private static int sum(Map<Integer, Integer> votes, Collection<Integer> nodes) {
        return nodes.stream().mapToInt(id -> votes.getOrDefault(id, 0)).sum();
    }

    /** The node votes from now on. */
    void begin() {
        on(new VoteEvent.RulesChanged(rules));
    }

    /** The node withholds its votes from now on. */
    void abstain() {
        on(new VoteEvent.RulesChanged(rules.withoutVotes()));
    }

    VoteCount count() {
        return core.count();
    }

    @Override
    public int id() {
        return ID;
    }

    @Override
    public void syncBegin(RingId next, List<Integer> transitional, List<Integer> members) {
        ring = next.sequence();
        on(new VoteEvent.SyncBegan(transitional, members));
    }

    @Override
    public void syncProcess() {
        on(new VoteEvent.SyncTurn());
    }

    @Override
    public void syncActivate() {
        countedRing = ring;
        on(new VoteEvent.SyncActivated());
        node.world().judge().counted(node, core.count());
    }

    @Override
    public void syncAbort() {
        on(new VoteEvent.SyncAborted());
    }

    @Override
    public void delivered(int function, int sender, ByteBuffer message) {
        try {
            VoteCodec.decode(function, message).ifPresent(decoded -> on(new VoteEvent.Received(sender, decoded)));
        } catch (MalformedMessageException e) {
            if (node.world().judge().hasLiars()) {
                return; // it is dropped
            }
            throw node.world()
                    .judge()
                    .violated(Invariant.DEFECT, node + " cannot decode a quorum message: " + e.getMessage());
        }
    }

    void on(VoteEvent event) {
        for (var effect : core.on(event)) {
            switch (effect) {
                case VoteEffect.Send(var message) -> {
                    var encoded = VoteCodec.encode(message);
                    var body = encoded.body();
                    node.executive()
                            .send(Message.begin(ID, encoded.function(), body.remaining())
                                    .put(body));
                }
                case VoteEffect.Publish(var count) -> {
                    node.world()
                            .note(() -> node + " counts " + count.totalVotes() + " votes, quorum " + count.quorum()
                                    + ": " + count.verdict());
                    node.world().judge().recounted(node, count);
                    node.tree().votesMayHaveChanged();
                    node.observer().counted();
                }
                case VoteEffect.ArmWindow(int millis) -> node.armIn(Slot.VOTE_WINDOW, millis * 1_000_000L);
                case VoteEffect.DisarmWindow() -> node.disarm(Slot.VOTE_WINDOW);
                case VoteEffect.Persist _ -> {} // without tracking nothing is stored
                case VoteEffect.Refuse _ -> {} // nobody asks
            }
        }
    }
}
