package org.quorate.spi.fence;

/** What an agent is asked for; in lower case the word of the fence agents API. */
public enum AgentAction {
    /** Whether it is on. Changes nothing. */
    STATUS,
    /** To switch it off, and to see that it is off. */
    OFF,
    /** To switch it on. */
    ON
}
