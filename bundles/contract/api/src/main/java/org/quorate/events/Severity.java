package org.quorate.events;

/** The importance of an event, in ascending order. */
public enum Severity {
    /** Normal operation, or a recovery. */
    INFO,
    /** Redundancy or availability is reduced. */
    WARNING,
    /** An operation failed, or the node cannot work. */
    ERROR
}
