package org.quorate.tools.bench;

/** The system to which a sample belongs. */
enum Series {
    QUORATE,
    PEER,
    /** A recorded peer result, scaled to this machine. */
    SCALED
}
