package org.quorate.clusterfs.wire;

import java.nio.ByteBuffer;
import java.util.List;
import org.quorate.clusterfs.merge.BranchLog;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.TreeSummary;

/** One message of the group. */
public sealed interface Frame {
    /** The protocol version that this code speaks. */
    int PROTOCOL = 1;

    /**
     * A change that all members are to make.
     *
     * @param subtype what {@code body} is, see {@link OperationCodec}
     * @param timeSeconds of the sender, unsigned
     * @param count of the sender's changes, unsigned
     * @param body little endian; belongs to the frame
     */
    record Normal(int subtype, int timeSeconds, long count, ByteBuffer body) implements Frame {}

    /**
     * The sender is synced, and sees a majority in its ring. Originals neither send nor heed it.
     *
     * @param timeSeconds of the sender, unsigned
     * @param ring sequence of the ring; 0 if there is no majority
     * @param members how many the group had when the sender looked: it speaks of no other membership
     */
    record Confirm(int timeSeconds, long ring, int members) implements Frame {}

    /** Of another version of the protocol. */
    record Foreign(int protocol) implements Frame {}

    /** Part of a synchronisation. */
    sealed interface Sync extends Frame {
        /** Of the sender, unsigned. */
        int timeSeconds();

        /** The round it belongs to. */
        Epoch epoch();
    }

    /** Begins a round: everybody is to send its state. */
    record SyncStart(int timeSeconds, Epoch epoch) implements Sync {}

    /** What a member has, in short. It reads {@link Inodes} and {@link Bundle}s. Originals neither send nor heed it. */
    record Summary(int timeSeconds, Epoch epoch, TreeSummary tree) implements Sync {}

    /** Precedes a member's {@link Summary}. pmxcfs and releases before 0.3.0 neither send nor read it. */
    record Origin(int timeSeconds, Epoch epoch, Ancestry ancestry) implements Sync {}

    /** The sender has completed a merge, so that the copy now includes these branches. */
    record Merged(int timeSeconds, Epoch epoch, BranchLog branches) implements Sync {}

    /**
     * The sender has this version on disk. Sent only if all members have sent an {@link Origin}.
     *
     * @param epoch the round after which the sender had this version
     * @param merging whether the sender has yet to replay changes of a copy that it had before
     */
    record Stored(int timeSeconds, Epoch epoch, long version, boolean merging, Kind kind) implements Sync {
        /** How the report is sent. */
        public enum Kind {
            /** To all members, in order. */
            ANNOUNCEMENT,
            /** Only to members that wait for it. It may be lost, or overtake other messages. */
            REPLY,
            /** An announcement that asks all members to announce this version too. */
            REQUEST,
            /** An announcement that asks all members for a new one. Release 0.3.0 does not answer it. */
            ROLL_CALL
        }
    }

    /** What a member has: an encoded index. */
    record State(int timeSeconds, Epoch epoch, byte[] index) implements Sync {}

    /** The beginning of an index that one message has no room for; the sender's {@link State} is the rest. Originals have none so large. */
    record StateHead(int timeSeconds, Epoch epoch, byte[] bytes) implements Sync {}

    /** Those of the leader's tree, ascending from the root's 0, before its updates: for members that were not sent its index. */
    record Inodes(int timeSeconds, Epoch epoch, long[] inodes) implements Sync {}

    /** An entry of the leader's tree. Its path is not known. */
    record Update(int timeSeconds, Epoch epoch, Entry entry) implements Sync {}

    /** As many {@link Update}s, in less. */
    record Bundle(int timeSeconds, Epoch epoch, List<Entry> entries) implements Sync {}

    /** The leader has sent all its updates. */
    record UpdateComplete(int timeSeconds, Epoch epoch) implements Sync {}

    /** Everybody is to remember the checksum of its tree at this place in the order. */
    record VerifyRequest(int timeSeconds, Epoch epoch, long id) implements Sync {}

    /** The checksum that the requester remembered. */
    record Verify(int timeSeconds, Epoch epoch, long id, byte[] checksum) implements Sync {}

    /** Part of a snapshot transfer. pmxcfs and release 0.1.0 neither send nor read these frames. */
    sealed interface Transfer extends Sync {}

    /** Precedes the {@link Summary} of a member whose tree, of this size, is large enough for a snapshot. */
    record Offer(int timeSeconds, Epoch epoch, long bytes) implements Transfer {}

    /** Precedes the {@link Summary} of a member that has fetched all entries that are unchanged since this version. */
    record Prefetched(int timeSeconds, Epoch epoch, long version) implements Transfer {}

    /** Replaces a member's {@link State}: the sender becomes a learner, and the others synchronize without it. */
    record Defer(int timeSeconds, Epoch epoch) implements Transfer {}

    /**
     * Requests a batch of entries. The reply consists of {@link Bundle}s, {@link Update}s and a {@link Fetched}.
     *
     * @param epoch identifies the request and its reply
     * @param donor id of the node that replies
     * @param newerThan entries up to this version are omitted
     */
    record Fetch(int timeSeconds, Epoch epoch, int donor, long firstInode, long newerThan) implements Transfer {}

    /**
     * Ends the reply to a {@link Fetch}.
     *
     * @param version of the tree from which the batch was read
     * @param nextInode where the next batch begins; 0 after the last entry
     */
    record Fetched(int timeSeconds, Epoch epoch, long version, long nextInode) implements Transfer {}

    /** The sender, a learner, becomes a member again. The epoch is not used. */
    record Rejoin(int timeSeconds, Epoch epoch) implements Transfer {}
}
