package org.quorate.simulator.node;

/** A service on top of a simulated node. It is called in the middle of the node's events, so it must not call the node's cores. */
public interface NodeObserver {
    /** Ignores everything. */
    NodeObserver NONE = new NodeObserver() {};

    /** Reports a new ring or a new vote tally. */
    default void counted() {}

    /** Reports that the local replica may have changed. */
    default void applied() {}

    /** Reports that a member has asked this process to exit. Returns false if the service did not expect that. */
    default boolean expelled() {
        return false;
    }
}
