package org.quorate.clusterfs.replica;

import java.util.List;
import java.util.stream.Collectors;
import org.quorate.clusterfs.tree.Tree;

/** Decides when a node votes: after its start, and after a failure of its store. Both the node and the simulator only perform the steps. */
public final class VotingRight {
    private final Completeness completeness;

    /** Whether the store has recovered, and the node may still lack changes from the time of the failure. */
    private boolean recovering;

    /** What the host does next. */
    public enum Step {
        /** Nothing. */
        NONE,
        /** Vote, and let the stored mark follow the commits. */
        VOTE,
        /** Do the same, and commit now. That lowers the mark which the failure has raised, even if no change follows. */
        VOTE_AND_COMMIT,
        /** Withhold the votes. */
        ABSTAIN
    }

    /**
     * Evaluates a copy that was just loaded.
     *
     * @param mark the highest version that this node has ever stored, 0 if none
     */
    public VotingRight(long mark, long version) {
        completeness = new Completeness(mark, version);
    }

    /**
     * Returns the mark to store when the store fails. It makes the copy an old one after a restart, because older releases acknowledge
     * what this node receives until it has left.
     */
    public static long markAfterFailure(Tree inMemory) {
        return inMemory.version() + 1;
    }

    /** Returns whether the copy has everything that the node had stored or received. */
    public boolean isComplete() {
        return completeness.isComplete();
    }

    /** Returns the tally for the replica, in which a damaged or old copy counts towards no majority. */
    public RingVotes countFor(Replica replica, RingVotes votes, boolean damaged) {
        return damaged ? votes.without(replica.self().nodeId()) : completeness.countFor(replica, votes);
    }

    /** Notes that the replica has left the group, which had these members, because its store failed. */
    public void storeFailed(Replica replica, List<Member> members) {
        completeness.storeFailed(
                replica.tree().version(),
                members.stream()
                        .map(Member::nodeId)
                        .filter(id -> id != replica.self().nodeId())
                        .collect(Collectors.toSet()));
    }

    /** Handles the recovery of the store. The node keeps its vote while it can expect to synchronize with a member of that time. */
    public Step storeRecovered(RingVotes votes) {
        recovering = !completeness.isComplete();
        if (!recovering) {
            return Step.VOTE_AND_COMMIT;
        }
        return completeness.hasWitnessAmong(votes.cast().keySet()) ? Step.NONE : Step.ABSTAIN;
    }

    /** Follows the replica. Call it after each event. */
    public Step follow(Replica replica, RingVotes votes, boolean damaged) {
        boolean joined = completeness.joined(replica);
        if (!damaged && completeness.follow(replica, votes)) {
            var step = recovering ? Step.VOTE_AND_COMMIT : Step.VOTE;
            recovering = false;
            return step;
        }
        assert !(joined && recovering) : "a node that is recovering has no complete copy";
        return joined ? Step.VOTE : recovering && replica.mode() == Mode.SYNCED ? Step.ABSTAIN : Step.NONE;
    }
}
