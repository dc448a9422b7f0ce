package org.quorate.clusterfs.replica;

import java.util.Collection;
import java.util.Set;

/**
 * Whether the tree of this node has all that the node has ever stored. One that was restored from an old copy, or lost,
 * has not. Changes may then be missing that were acknowledged because this node had them: with its vote, nodes that
 * never saw them could go on as a majority. So it does not vote until it has taken over the tree of members that know.
 * Nor does it vote before it is in their group: with its vote they could go on without what only this tree has.
 */
public final class Completeness {
    private long reached;
    private Set<Integer> witnesses = Set.of();
    private boolean complete;
    private boolean joined;

    /**
     * Of a tree that was just read.
     *
     * @param reached the highest version that this node has ever stored, 0 if none
     * @param version of the tree
     */
    public Completeness(long reached, long version) {
        this.reached = reached;
        this.complete = version >= reached;
    }

    /**
     * Answers whether the node may vote since now, as its replica has become a member. To have asked for that is not enough: votes are
     * counted while a ring forms, and a join is sent after that.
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

    /** Whether the tree has all that the node had. */
    public boolean isComplete() {
        return complete;
    }

    /** The votes as the replica is to take them: an old copy counts for no majority. */
    public RingVotes countFor(Replica replica, RingVotes votes) {
        return isComplete() ? votes : votes.without(replica.self().nodeId());
    }

    /**
     * Looks at the replica after something has happened to it. Answers whether the tree is complete since now. What was missed for want
     * of quorum was made nowhere, and quorum may wait for this node's vote.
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
