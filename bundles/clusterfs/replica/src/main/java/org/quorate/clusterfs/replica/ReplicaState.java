package org.quorate.clusterfs.replica;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.clusterfs.replica.ReplicaEffect.Leave.Return;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Epoch;

/** The state that the parts of a {@link Replica} share. */
final class ReplicaState {
    private static final long SYNC_NANOS = StateRound.TIMEOUT_SECONDS * 1_000_000_000L;

    /** The members of the group, without learners. */
    final TreeSet<Member> members = new TreeSet<>();

    /** The members that are known to have the group's copy. */
    final Set<Member> synced = new HashSet<>();

    final Learners learners = new Learners();
    final Confirmation confirmation = new Confirmation();
    Tree tree;
    Phase phase = new Phase.Left("not started");
    Member self = new Member(0, 0);
    RingVotes votes = RingVotes.NONE;

    /** Identifies the last round. */
    Epoch epoch = new Epoch(0, 0, 0, 0);

    private final long[] tokens = new long[ReplicaTimer.values().length];
    private long lastToken;
    private int epochs;

    ReplicaState(Tree tree) {
        this.tree = tree;
    }

    boolean isSynced() {
        return phase instanceof Phase.Synced;
    }

    boolean isWritable() {
        return isSynced() && votes.quorate() && lacking().isEmpty();
    }

    /** Returns the nodes whose votes the quorum needs although their copies are not in the group. */
    List<Integer> lacking() {
        return isSynced() && Tree.ring(tree.version()) > 0 ? votes.neededBeside(members) : List.of();
    }

    List<Member> others() {
        return members.stream().filter(member -> !member.equals(self)).toList();
    }

    /** Returns whether the other members have enough votes to write without this one. */
    boolean isDispensable() {
        return votes.neededBeside(others()).isEmpty();
    }

    boolean isLowest() {
        return !members.isEmpty() && members.first().nodeId() == self.nodeId();
    }

    Epoch nextEpoch(Effects effects) {
        return new Epoch(++epochs, effects.now().seconds(), self.nodeId(), self.pid());
    }

    void raise(Tree raised, Effects effects) {
        if (raised != tree) {
            assert raised.version() > tree.version() : "a version is only ever raised";
            effects.add(new ReplicaEffect.Raised(tree, raised));
            tree = raised;
        }
    }

    void move(Phase next, String why, Effects effects) {
        effects.add(new ReplicaEffect.Moved(phase.mode(), next.mode(), why));
        phase = next;
    }

    void leave(String why, Effects effects) {
        move(new Phase.Left(why), why, effects);
        effects.add(new ReplicaEffect.Leave(why, Return.LATER));
    }

    /** Causes a round. Nothing is wrong with this node, so it need not wait. */
    void rejoin(String why, Effects effects) {
        move(new Phase.Left(why), why, effects);
        effects.add(new ReplicaEffect.Leave(why, Return.AT_ONCE));
    }

    /** Arms the timeout of a round. It is shortest on the lowest member, so that only one member acts. */
    void armSync(Effects effects) {
        arm(ReplicaTimer.SYNC, SYNC_NANOS * (1 + members.headSet(self).size()), effects);
    }

    void arm(ReplicaTimer timer, long delayNanos, Effects effects) {
        tokens[timer.ordinal()] = ++lastToken;
        effects.add(new ReplicaEffect.Arm(timer, lastToken, delayNanos));
    }

    void disarm(ReplicaTimer timer) {
        tokens[timer.ordinal()] = 0;
    }

    boolean isArmed(ReplicaTimer timer) {
        return tokens[timer.ordinal()] != 0;
    }

    /** Disarms a timer that has expired, and returns false if it was disarmed or armed again in the meantime. */
    boolean expire(ReplicaTimer timer, long token) {
        boolean current = tokens[timer.ordinal()] == token;
        if (current) {
            disarm(timer);
        }
        return current;
    }
}
