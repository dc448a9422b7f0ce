package org.quorate.tree;

import org.osgi.annotation.versioning.ProviderType;

/**
 * One acquisition of a cluster-wide lock. The lock is a directory below {@code priv/lock}, as in Proxmox VE. If the holder does not
 * {@linkplain #refresh refresh} it for 120 seconds, the next caller can take it. Thread safe.
 */
@ProviderType
public interface ClusterLock extends AutoCloseable {
    /**
     * Extends the lock to 120 seconds from now. Returns at once; if the refresh fails, the lock keeps its earlier expiry. Does
     * nothing after the lock was closed or lost.
     */
    void refresh();

    /**
     * Returns whether this acquisition is still valid: it is not closed, this node is quorate and still sees its directory, and the
     * acquisition or the last acknowledged refresh was sent less than 120 seconds ago. Does not block. A pause can outdate the
     * result, so protect external resources with the {@linkplain #fencingToken fencing token}.
     *
     * @throws UnsupportedOperationException only from an implementation that was written for release 0.1.0
     */
    default boolean isHeld() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement isHeld");
    }

    /**
     * Returns a number that is greater than that of every earlier acquisition, on any node. A resource can reject a request
     * whose token is lower than the highest that it has seen. A refresh does not change the token.
     *
     * @throws UnsupportedOperationException only from an implementation that was written for release 0.1.0
     */
    default long fencingToken() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement fencingToken");
    }

    /**
     * Releases the lock, also on an interrupted thread. Never removes the lock of a later holder, and may be called repeatedly.
     * Waits at most 2 seconds; if the release has not succeeded by then, it is retried in the background until the lock expires.
     */
    @Override
    void close();
}
