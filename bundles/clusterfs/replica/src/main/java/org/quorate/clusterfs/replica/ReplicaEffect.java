package org.quorate.clusterfs.replica;

import java.util.List;
import org.quorate.clusterfs.merge.Lineage;
import org.quorate.clusterfs.merge.Replay;
import org.quorate.clusterfs.tree.Applied;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Frame;
import org.quorate.clusterfs.wire.Operation;

/** What a replica asks its host to do. The host performs the effects of an event in order. */
public sealed interface ReplicaEffect {
    /** Send to the group, after all earlier frames. */
    record Send(Frame frame) implements ReplicaEffect {}

    /** Send to these members, in their current ring. The frame may be lost or reordered, and others may receive it too. */
    record Reply(List<Member> receivers, Frame frame) implements ReplicaEffect {}

    /** Send as a change of this node, with the next count. */
    record Submit(Operation operation) implements ReplicaEffect {}

    /**
     * A change was applied or refused, with the same result on all members.
     *
     * @param own whether this process sent it, with that count
     */
    record Made(boolean own, long count, Change change, Applied applied, Guarantee guarantee)
            implements ReplicaEffect {}

    /** A change of this process was delivered and not applied. */
    record Dropped(long count, Errno error) implements ReplicaEffect {}

    /**
     * The leader's tree has replaced this node's, in one step.
     *
     * @param put entries that are new or changed, without the root
     * @param removed entries that no longer exist, in their last state
     * @param diverged whether the old tree had a state that the new one never had
     */
    record Replaced(Tree before, Tree after, List<Entry> put, List<Entry> removed, boolean diverged)
            implements ReplicaEffect {}

    /** Store the lineage durably: after all earlier changes of the tree are on disk, and before any later one is. */
    record Save(Lineage lineage) implements ReplicaEffect {}

    /**
     * Report {@link ReplicaEvent.Flushed} when all earlier changes and lineages are on disk. A later checkpoint may be reported instead.
     * Changes that no checkpoint follows may wait longer for their commit.
     *
     * @param urgent whether another member may be waiting for it
     */
    record Flush(Checkpoint checkpoint, boolean urgent) implements ReplicaEffect {}

    /** The {@link Leave} that follows is due to the store. Join again only when it is fast enough. */
    record Stalled() implements ReplicaEffect {}

    /** Submit each step as a request of this node; when all have ended, report {@link ReplicaEvent.Resubmitted}. */
    record Resubmit(long batch, List<Replay.Step> steps) implements ReplicaEffect {}

    /**
     * A merge is complete.
     *
     * @param paths changed on the losing side, those in conflict included
     */
    record Merged(String id, int paths, int conflicts) implements ReplicaEffect {}

    /** The version was raised; the entries are unchanged. */
    record Raised(Tree before, Tree after) implements ReplicaEffect {}

    /** Report {@link ReplicaEvent.TimerExpired} after a delay. This replaces an earlier request for the same timer. */
    record Arm(ReplicaTimer timer, long token, long delayNanos) implements ReplicaEffect {}

    /** The mode has changed. Changes of this node may be sent in mode {@link Mode#SYNCED} only. */
    record Moved(Mode from, Mode to, String why) implements ReplicaEffect {}

    /** Leave the group. */
    record Leave(String why, Return returns) implements ReplicaEffect {
        /** When the host joins the group again. */
        public enum Return {
            /** Without a delay. */
            AT_ONCE,
            /** After a delay that grows with each failure. */
            LATER,
            /** Not in this process. */
            NEVER
        }
    }

    /** Log a warning for the operator. */
    record Report(String text) implements ReplicaEffect {}
}
