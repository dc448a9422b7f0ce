package org.quorate.tree;

import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Lists and acknowledges the changes that could not be merged when two writable partitions of the cluster met. All nodes
 * see the same conflicts. Thread safe.
 */
@ProviderType
public interface MergeConflicts {
    /**
     * The conflicts of one merge.
     *
     * @param id names the merge
     * @param directory the path, in the cluster file system, of the snapshot with the files that are not in effect
     * @param conflicts one line for each path, with the reason
     */
    record Unacknowledged(String id, String directory, List<String> conflicts) {
        /** Keeps a copy of the list. */
        public Unacknowledged {
            conflicts = List.copyOf(conflicts);
        }
    }

    /** Returns the merges with conflicts that have not been acknowledged, ordered by id. */
    List<Unacknowledged> unacknowledged();

    /**
     * Deletes the snapshot of a merge, which ends the reports about it. Blocks until the deletion is acknowledged.
     *
     * @throws TreeException with {@code ENOENT} if there is no such merge, or if the cluster file system is not writable;
     *     the call can be repeated
     */
    void acknowledge(String id) throws TreeException, InterruptedException;
}
