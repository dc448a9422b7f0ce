package org.quorate.history;

import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/** This node's history of the cluster file system. An OSGi service; thread safe. */
@ProviderType
public interface TreeHistory {
    /** Name of the current version. */
    String NOW = "now";

    /**
     * Returns the changes of an entry and everything below it, newest first.
     *
     * @param limit maximum number of changes
     */
    List<TreeChange> changes(String path, int limit) throws HistoryException;

    /**
     * Returns the differences between two versions at and below a path, sorted by path. Diff lines are included if the
     * path is a file.
     */
    List<Difference> diff(String path, String from, String to) throws HistoryException;

    /**
     * Restores an entry and everything below it through ordinary writes. Each file is replaced atomically, but the
     * restore as a whole is not atomic. Blocks until the last write is acknowledged.
     *
     * <p>{@link org.quorate.tree.RuntimeState} is never changed. A guest's configuration is neither removed nor moved to another node.
     *
     * @param path empty for the whole file system, in which case {@code corosync.conf} is not changed, nor are the fence devices while HA
     *     has services
     * @param user recorded in the history and the cluster log
     */
    Restored restore(String path, String version, String user) throws HistoryException;

    /** Returns the replaced copies that had changes no other node has, newest first. */
    List<Snapshot> snapshots() throws HistoryException;
}
