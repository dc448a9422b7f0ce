package org.quorate.quorum;

import org.osgi.annotation.versioning.ProviderType;

/** Provides the vote tally of this node's partition. Thread safe. */
@ProviderType
public interface Quorum {
    /** Returns the current vote tally. Never blocks. */
    QuorumStatus status();

    /**
     * Sets the expected votes on all members of this partition ({@code pvecm expected},
     * {@code corosync-quorumtool -e}). Returns once the request is sent. The value is lost on restart, and rises again
     * when more votes appear.
     *
     * @throws QuorumRefusedException if the value is below the votes present, or the partition would lose quorum
     */
    void expectVotes(int votes) throws QuorumRefusedException;

    /**
     * Sets the votes of a member ({@code corosync-quorumtool -v}). Returns once the request is sent. The value is lost
     * when that node restarts.
     *
     * @throws QuorumRefusedException if the node is not a member, or the partition would lose quorum
     */
    void setVotes(int nodeId, int votes) throws QuorumRefusedException;
}
