package org.quorate.spi.store;

/** The failures that a committed change survives. */
public enum Durability {
    /** Survives any termination of the process. The change may not be on disk yet. */
    PROCESS,

    /** Also survives a power failure, unless the store is configured for lower durability. */
    POWER
}
