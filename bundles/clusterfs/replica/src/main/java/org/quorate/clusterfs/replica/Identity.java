package org.quorate.clusterfs.replica;

import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.merge.Cluster;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;

/** What a replica must know about its node and cluster to rank its copy. The methods do not block. */
public interface Identity {
    /** Returns the name of this node, as fencing records have it. */
    String nodeName();

    /** Returns the id of a configured node; empty if no node has that name. */
    default OptionalInt nodeId(String name) {
        return OptionalInt.empty();
    }

    /** Returns the id of the node that a fencing record shows as switched off; empty if only its watchdog was awaited. */
    default OptionalInt switchedOff(Entry record) {
        return OptionalInt.empty();
    }

    /** Returns the cluster that the node is configured for, or null if that is not known. */
    default @Nullable Cluster activeCluster() {
        return null;
    }

    /** Returns the cluster that a copy's own {@code corosync.conf} describes, or null if it has no valid one. */
    default @Nullable Cluster declaredIn(Tree tree) {
        return null;
    }
}
