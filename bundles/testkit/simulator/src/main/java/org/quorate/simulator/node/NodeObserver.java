package org.quorate.simulator.node;

import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;

/** A service on top of a simulated node. It is called in the middle of the node's events, so it must not call the node's cores. */
public interface NodeObserver {
    /** Ignores everything. */
    NodeObserver NONE = new NodeObserver() {};

    /** Reports a new ring or a new vote tally. */
    default void counted() {}

    /** Reports that the local replica may have changed. */
    default void applied() {}

    /** Reports that another copy has replaced the local one. */
    default void replaced(Tree before, Tree after) {}

    /** Returns whether a fencing record shows that a machine was switched off. */
    default boolean provesPowerOff(Entry record) {
        return false;
    }

    /** Reports that a member has asked this process to exit. Returns false if the service did not expect that. */
    default boolean expelled() {
        return false;
    }
}
