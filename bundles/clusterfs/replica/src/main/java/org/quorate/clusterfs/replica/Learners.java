package org.quorate.clusterfs.replica;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.wire.Epoch;

/**
 * Derives the replica's membership from that of the process group. A learner is a process that stays in the group to
 * fetch a snapshot, and that all replicas treat as if it had left. The result depends only on the order of messages and
 * memberships, so all processes, learners included, derive the same.
 */
final class Learners {
    private final Set<Member> learners = new HashSet<>();
    private List<Member> processes = List.of();

    /** The latest round in this membership of the process group. */
    private @Nullable Epoch round;

    /** Returns the members of the process group, learners included. */
    List<Member> processes() {
        return processes;
    }

    boolean contains(Member process) {
        return learners.contains(process);
    }

    void clear() {
        learners.clear();
        processes = List.of();
        round = null;
    }

    /** Turns all learners into joining members, because a new process does not know them. */
    ReplicaEvent.MembershipChanged groupChanged(ReplicaEvent.MembershipChanged change) {
        var joined = new ArrayList<>(change.joined());
        change.members().stream()
                .filter(member -> learners.contains(member) && !change.joined().contains(member))
                .forEach(joined::add);
        clear();
        processes = List.copyOf(change.members());
        return new ReplicaEvent.MembershipChanged(processes, joined, change.down());
    }

    void roundStarted(Epoch epoch) {
        round = epoch;
    }

    /**
     * Makes a member a learner. Returns false if the request belongs to an earlier round, after which a process that
     * does not support learners may have joined.
     */
    boolean add(Member member, Epoch of) {
        return of.equals(round) && learners.add(member);
    }

    /** Makes a learner a member. */
    void remove(Member learner) {
        learners.remove(learner);
    }

    /** Returns the processes that are not learners. */
    List<Member> members() {
        return processes.stream().filter(process -> !contains(process)).toList();
    }
}
