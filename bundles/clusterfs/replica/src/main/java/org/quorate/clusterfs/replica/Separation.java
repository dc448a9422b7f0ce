package org.quorate.clusterfs.replica;

import org.quorate.clusterfs.merge.BranchLog;
import org.quorate.clusterfs.merge.Lineage;
import org.quorate.clusterfs.tree.Tree;

/** The version after which an absent node's copy may differ from this node's, until the next ring is confirmed. */
final class Separation {
    private static final long NONE = Long.MAX_VALUE;

    private long version = NONE;

    /** Whether the members have confirmed their previous ring since. The absent node may then have only stopped its file system. */
    private boolean provisional;

    /** Notes that a node has left with the changes up to this version. An earlier departure that is not confirmed still counts. */
    void begin(long shared) {
        version = provisional ? shared : Math.min(version, shared);
        provisional = false;
    }

    /** Starts again, because another copy has replaced this node's. */
    void adopted(long adoptedVersion) {
        version = adoptedVersion;
        provisional = false;
    }

    /**
     * Notes that all members have confirmed a ring.
     *
     * @param complete false if that was the previous ring, and it has other voters. The votes of a new ring may yet arrive.
     */
    void confirmed(boolean complete) {
        version = complete ? NONE : version;
        provisional = !complete;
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
