package org.quorate.ring;

/** Names the four phases of a ring. */
public enum RingPhase {
    /** The token rotates and messages are ordered. */
    OPERATIONAL,
    /** Nodes exchange join messages to agree on the next membership. */
    GATHER,
    /** The commit token circulates among the nodes that agreed. */
    COMMIT,
    /** The surviving members of the old ring exchange its remaining messages. */
    RECOVERY
}
