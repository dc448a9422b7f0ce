package org.quorate.quorum.disk.lease;

/** The part that a node takes in the election. The ordinal is stored on the disk. */
public enum Role {
    /** The node has stopped using the disk. */
    STOPPED,
    /** The node does not compete: its ring is complete or too small, or it has not verified the disk. */
    OBSERVER,
    /** The node competes for the vote. */
    CANDIDATE,
    /** The node holds the vote for a partition. */
    HOLDER
}
