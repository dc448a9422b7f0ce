package org.quorate.simulator.disk;

/** The faults of a {@link DiskWorld}. */
enum DiskFault {
    /** The network splits, or heals. */
    PARTITION,
    /** A node is killed, or stops in order, and starts again later. */
    RESTART,
    /** A node does not run for a while; its clock and its pending I/O continue. */
    PAUSE,
    /** Each request of a node may take several timeouts. */
    SLOW_DISK,
    /** A node's requests fail. A failed write may be torn, or take effect much later. */
    LOST_DISK,
    /** No node reaches the disk. */
    DEAD_DISK,
    /** For the whole run, some nodes have a copy of the disk. */
    COPIED_DISK,
    /** A node's heuristics change their result. */
    HEURISTICS
}
