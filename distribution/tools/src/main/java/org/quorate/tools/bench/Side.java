package org.quorate.tools.bench;

/** Whose figure it is. */
enum Side {
    OURS,
    PEER,
    /** A peer that does not run here: what was recorded of it, scaled to this machine. */
    SCALED
}
