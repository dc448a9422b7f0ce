package org.quorate.fence;

/** The action to perform on a node. */
public enum FenceAction {
    /** Powers the node off and leaves it off. */
    OFF,
    /** Powers the node off, verifies that it is off, and powers it on again. */
    REBOOT,
    /** Powers the node on, or restores its fabric access. */
    ON
}
