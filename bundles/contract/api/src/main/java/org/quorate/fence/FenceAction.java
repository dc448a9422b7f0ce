package org.quorate.fence;

/** What is done with a node. */
public enum FenceAction {
    /** It is off until somebody switches it on. */
    OFF,
    /** It is switched off, seen to be off, and switched on again. */
    REBOOT,
    /** It is switched on, or let in again by what cut it off. */
    ON
}
