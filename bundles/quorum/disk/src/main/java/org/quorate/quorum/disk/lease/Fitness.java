package org.quorate.quorum.disk.lease;

/** The result of a node's heuristics for its present ring. The ordinal is stored on the disk. */
public enum Fitness {
    /** The heuristics are still running. */
    PENDING,
    /** They pass, or there are none. */
    PASS,
    /** At least one fails. */
    FAIL
}
