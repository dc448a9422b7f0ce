package org.quorate.clusterfs.replica;

import java.nio.ByteBuffer;
import java.util.List;

/** The inputs of a replica. */
public sealed interface ReplicaEvent {
    /** This process asks to join the group, for the first time or again. */
    record Joining(Member self) implements ReplicaEvent {}

    /**
     * The membership has changed.
     *
     * @param joined the new ones among the members
     * @param down the former members that are gone because their nodes have left the ring
     */
    record MembershipChanged(List<Member> members, List<Member> joined, List<Member> down) implements ReplicaEvent {
        /** Creates a change within one ring. */
        public MembershipChanged(List<Member> members, List<Member> joined) {
            this(members, joined, List.of());
        }
    }

    /** A message, possibly of this process. Its memory is only used during the call. */
    record Delivered(Member sender, ByteBuffer message) implements ReplicaEvent {}

    /** The process is out of the group without having asked for it. */
    record Expelled(String why) implements ReplicaEvent {}

    /** The vote tally has changed. */
    record Counted(RingVotes votes) implements ReplicaEvent {}

    /** All requests of a {@link ReplicaEffect.Resubmit} have ended, with or without success. */
    record Resubmitted(long batch) implements ReplicaEvent {}

    /** Everything before a {@link ReplicaEffect.Flush} is on disk. */
    record Flushed(Checkpoint checkpoint) implements ReplicaEvent {}

    /** A timer has expired. */
    record TimerExpired(ReplicaTimer timer, long token) implements ReplicaEvent {}
}
