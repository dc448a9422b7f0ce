package org.quorate.launcher;

/** The state of a node whose bundles have started. */
interface NodeProbe {
    /** Returns whether the framework has begun to stop. */
    boolean isStopping();

    /** Returns whether the ring thread runs its tasks. Blocks for as long as the node hangs. */
    boolean responds();

    /** Returns whether the cluster file system should be mounted and is not. */
    boolean lacksMount();

    /** Returns one line about quorum and members. */
    String status();

    /** Returns one line if stopping this node ends the quorum of the others; otherwise an empty text. */
    default String stopWarning() {
        return "";
    }
}
