package org.quorate.clusterfs.replica;

import org.quorate.clusterfs.merge.BranchLog;
import org.quorate.clusterfs.merge.Lineage;
import org.quorate.clusterfs.tree.Tree;

/** The version after which an absent node's copy may differ from this node's, until the next ring is confirmed. */
final class Separation {
    private static final long NONE = Long.MAX_VALUE;

    private long version = NONE;

    /** Notes that a node has left with the changes up to this version. An earlier departure that is not confirmed still counts. */
    void begin(long shared) {
        version = Math.min(version, shared);
    }

    /** Starts again, because another copy has replaced this node's. */
    void adopted(long adoptedVersion) {
        version = adoptedVersion;
    }

    /**
     * Notes that all members have confirmed a ring. That is the previous one again only if the absent process has left within it. Safe: such
     * a process has applied a part of the same changes, and no others.
     */
    void confirmed() {
        version = NONE;
    }

    /** Returns the log entry for the changes since the separation or the fork. It is empty if the ring does not raise the version. */
    BranchLog unconfirmed(Lineage lineage, Tree tree, long ring) {
        long fork = lineage.provenance().fork();
        var branch = lineage.branch();
        long after = Math.min(version, Math.min(fork == 0 ? NONE : fork, branch == null ? NONE : branch.start()));
        return tree.inRing(ring) == tree
                ? BranchLog.EMPTY
                : BranchLog.EMPTY.with(BranchLog.unconfirmed(after, tree.version()));
    }
}
