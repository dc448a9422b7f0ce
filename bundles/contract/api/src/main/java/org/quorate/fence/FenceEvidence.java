package org.quorate.fence;

/** How the state of a fenced node was established, most reliable first. */
public enum FenceEvidence {
    /** A power device reported the node as off, or on; or an agent proved in another way that the machine has stopped. */
    POWER,
    /** A storage or network device reported the node as isolated, or reconnected. */
    FABRIC,
    /**
     * The node was committed to stop its resources, or to be reset by its watchdog, when isolated, and the time for
     * that has elapsed.
     */
    WATCHDOG,
    /** An operator confirmed the state. */
    OPERATOR
}
