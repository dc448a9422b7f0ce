package org.quorate.history;

import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/** The history of the tree that this node keeps. */
@ProviderType
public interface TreeHistory {
    /** The version that is there now. */
    String NOW = "now";

    /**
     * Changes of an entry and of everything below it, the newest first.
     *
     * @param limit most changes to answer
     */
    List<TreeChange> changes(String path, int limit) throws HistoryException;

    /** What differs between two versions at and below a path, by path. The lines are there if the path is a file. */
    List<Difference> diff(String path, String from, String to) throws HistoryException;

    /**
     * Makes an entry, and everything below it, what it was, by ordinary changes of the tree: each file is replaced in one
     * step, all of them in several. Waits for the last of them.
     *
     * @param path empty for the whole tree; then locks and {@code corosync.conf} stay as they are
     * @param user for the history and the cluster log
     */
    Restored restore(String path, String version, String user) throws HistoryException;

    /** Trees that were replaced and had something that no other node has, the newest first. */
    List<Snapshot> snapshots() throws HistoryException;
}
