package org.quorate.spi.ha;

/** Names a call of a {@link ResourceRuntime} that has a timeout. */
public enum Operation {
    /** A start. */
    START,
    /** A stop. */
    STOP,
    /** A single check whether the resource is running. */
    PROBE,
    /** The recurring check of a running resource. */
    MONITOR,
    /** A move or a recovery by a {@link MovableRuntime}. */
    MOVE
}
