package org.quorate.clusterfs.replica;

import java.util.Collection;
import java.util.Set;

/**
 * Decides whether this node may vote. A copy that was lost, or restored from a backup, may lack changes that were acknowledged because this
 * node had stored them. Its vote could then form a majority without those changes, so it waits until it has adopted a complete copy. A node
 * also waits until it is in the group, because it may be the only member with a change.
 */
final class Completeness {
    private long reached;
    private Set<Integer> witnesses = Set.of();
    private boolean complete;
    private boolean joined;

    /**
     * Evaluates a copy that was just loaded.
     *
     * @param reached the highest version that this node has ever stored, 0 if none
     * @param version of the tree
     */
    public Completeness(long reached, long version) {
        this.reached = reached;
        this.complete = version >= reached;
    }

    /**
     * Returns true once, when a complete replica has become a member. Requesting the join is not enough: votes are counted while a ring
     * forms, and the join is sent after that.
     */
    public boolean joined(Replica replica) {
        if (joined || replica.members().isEmpty()) {
            return false;
        }
        joined = true;
        return complete;
    }

    /**
     * Notes that the node left the group because its store failed. Until the leave was ordered, the other members could
     * acknowledge changes that this node received and did not apply. Any one of those members has them.
     */
    public void storeFailed(long version, Set<Integer> otherMembers) {
        if (complete && !otherMembers.isEmpty()) {
            complete = false;
            reached = version + 1;
            witnesses = Set.copyOf(otherMembers);
        }
    }

    /** Returns whether one of these nodes has the changes that this node may have missed when its store failed. */
    public boolean hasWitnessAmong(Collection<Integer> nodeIds) {
        return nodeIds.stream().anyMatch(witnesses::contains);
    }

    /** Returns whether the copy has everything that the node had stored. */
    public boolean isComplete() {
        return complete;
    }

    /** Returns the tally for the replica, in which an old copy counts towards no majority. */
    public RingVotes countFor(Replica replica, RingVotes votes) {
        return isComplete() ? votes : votes.without(replica.self().nodeId());
    }

    /**
     * Returns whether the last event has completed the copy. Changes that were dropped for lack of quorum do not matter: no member has
     * applied them, and quorum may depend on this node's vote.
     */
    public boolean follow(Replica replica, RingVotes votes) {
        if (complete || (replica.mode() != Mode.SYNCED && replica.mode() != Mode.BEHIND)) {
            return false;
        }
        complete = replica.tree().version() >= reached
                || hasWitnessAmong(
                        replica.members().stream().map(Member::nodeId).toList())
                || votes.knowAllWithout(replica.self().nodeId(), replica.members());
        return complete;
    }
}
