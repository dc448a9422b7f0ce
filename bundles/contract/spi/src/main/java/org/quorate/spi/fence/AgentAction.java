package org.quorate.spi.fence;

/** An action of a fence agent. Its lower-case name is the action in the fence agents API. */
public enum AgentAction {
    /** Queries the power state without changing it. */
    STATUS,
    /** Powers the node off and verifies that it is off. */
    OFF,
    /** Powers the node on. */
    ON
}
