package org.quorate.tools.bench;

/** The system to which a sample belongs. */
enum Series {
    QUORATE,
    /** Quorate with the second {@code --features}. */
    SECOND,
    PEER
}
