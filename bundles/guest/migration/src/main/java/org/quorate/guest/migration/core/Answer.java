package org.quorate.guest.migration.core;

/** What a node knows about the other node's part in a migration. */
public enum Answer {
    /** The other node has not decided, or cannot be reached. */
    PENDING,
    /** The target has taken over the guest and its volumes. */
    ADOPTED,
    /** The other node has given up or finished. It will neither rename nor adopt. */
    GONE,
    /** The other node was removed from the cluster. */
    REMOVED;

    boolean isOver() {
        return this == GONE || this == REMOVED;
    }
}
