package org.quorate.clusterfs.replica;

import java.security.MessageDigest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Epoch;
import org.quorate.clusterfs.wire.Frame;

/** Compares the members' checksums once an hour, at the same place in the order of changes. A member that differs leaves the group. */
final class Verification {
    /** The interval of pmxcfs. A checksum reads the whole copy. */
    static final long INTERVAL_NANOS = 3_600_000_000_000L;

    private record Requested(Epoch epoch, long id, Tree tree) {}

    private final ReplicaState state;
    private long lastId;
    private @Nullable Requested requested;
    private Optional<Boolean> matched = Optional.empty();

    Verification(ReplicaState state) {
        this.state = state;
    }

    /** Arms the timer on the lowest member. */
    void schedule(Effects effects) {
        if (state.isLowest() && state.members.size() > 1) {
            state.arm(ReplicaTimer.VERIFY, INTERVAL_NANOS, effects);
        }
    }

    void due(Effects effects) {
        if (state.isSynced() && state.isLowest()) {
            effects.add(
                    new ReplicaEffect.Send(new Frame.VerifyRequest(effects.now().seconds(), state.epoch, ++lastId)));
            state.arm(ReplicaTimer.VERIFY, INTERVAL_NANOS, effects);
        }
    }

    void requested(Member sender, Frame.VerifyRequest request, Effects effects) {
        if (!state.isSynced() || !request.epoch().equals(state.epoch)) {
            return; // this node's copy is not at that place
        }
        requested = new Requested(request.epoch(), request.id(), state.tree);
        if (sender.equals(state.self)) {
            effects.add(new ReplicaEffect.Send(
                    new Frame.Verify(effects.now().seconds(), state.epoch, request.id(), state.tree.checksum())));
        }
    }

    void compare(Member sender, Frame.Verify verify, Effects effects) {
        if (!state.isSynced()) {
            return;
        }
        var own = requested;
        requested = null;
        if (own != null && own.id() == verify.id() && own.epoch().equals(verify.epoch())) {
            boolean equal = MessageDigest.isEqual(own.tree().checksum(), verify.checksum());
            matched = Optional.of(equal);
            if (!equal) {
                state.leave("the local copy differs from that of " + sender + " although both are synced", effects);
            }
        }
    }

    void forget() {
        requested = null;
    }

    /** Returns the result of the last comparison; empty before the first. */
    Optional<Boolean> matched() {
        return matched;
    }
}
