package org.quorate.fence;

/** How it is known what a node can do, the surest first. */
public enum FenceEvidence {
    /** Its power supply says that it is off, or on. */
    POWER,
    /** What connects it to storage or network says that it is cut off, or let in. */
    FABRIC,
    /** It had promised to end what it runs when it is cut off, or to be reset by its watchdog, and has had the time to. */
    WATCHDOG,
    /** Somebody says so. */
    OPERATOR
}
