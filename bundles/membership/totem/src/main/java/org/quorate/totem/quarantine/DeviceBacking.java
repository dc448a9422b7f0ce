package org.quorate.totem.quarantine;

/** States whether a quorum device would make some nodes quorate. */
public enum DeviceBacking {
    /** There is no device, or the nodes hold less than half of the nodes' votes, or would not be quorate with the device's. */
    NONE,
    /** The configuration allows it, but the votes of the installed ring have not been counted yet. */
    UNCOUNTED,
    /** The device does not vote for the installed ring now, or one of the nodes withholds its votes. */
    MISSING,
    /** The device votes for the installed ring, and these nodes are quorate with that vote. */
    VOTING
}
