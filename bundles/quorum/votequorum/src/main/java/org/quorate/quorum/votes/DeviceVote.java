package org.quorate.quorum.votes;

/** What the quorum device of a node says of the present ring. */
public enum DeviceVote {
    /** The node has none. */
    ABSENT,
    /** It has one, which is not heard from. */
    SILENT,
    /** It has not decided about this ring. */
    ASKED,
    /** It does not vote for this ring. */
    AGAINST,
    /** It votes for this ring. */
    FOR
}
