package org.quorate.ring;

import org.osgi.annotation.versioning.ProviderType;

/**
 * Coordinates configuration changes with the corosync daemons of the cluster. A daemon reads its {@code corosync.conf} only when a
 * member requests a reload. A service of every node that is in a cluster; thread safe. The methods may block for a few seconds.
 */
@ProviderType
public interface ClusterReload {
    /** Returns whether a corosync daemon is, or may be, a member of the ring. */
    boolean hasCorosyncMembers();

    /**
     * Returns whether this node must keep its configuration until a reload is requested. This is the case if its own ring has corosync
     * members and no member has announced that version or a later one.
     *
     * @param configVersion of the next configuration, unsigned
     */
    boolean mustAwaitReload(long configVersion);

    /** Requests all members to read their {@code corosync.conf} again, as {@code corosync-cfgtool -R} does. Failures are logged. */
    void reload();
}
