package org.quorate.storage;

import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/** Runs the jobs of {@code replication.cfg} whose guests are on this node. Checks no privileges. An OSGi service; thread safe. */
@ProviderType
public interface Replications {
    /** Returns the state of each job of this node, in file order. */
    List<ReplicationStatus> status() throws StorageException;

    /** Returns the log of a job's current or last run; empty if it has not run on this node. */
    List<String> log(String job);

    /**
     * Runs a job as soon as possible, and does not wait for it.
     *
     * @throws StorageException if this node does not run the job, or if it is disabled
     */
    void scheduleNow(String job) throws StorageException;
}
