package org.quorate.spi.guest;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.osgi.annotation.versioning.ConsumerType;
import org.quorate.storage.StorageException;

/** Keeps a guest from using a replica that is incomplete. An optional service. The caller has reserved the guest. */
@ConsumerType
public interface ReplicaGuard {
    /**
     * A directory in the node's state directory. While it has a file with the ID of a guest as its name, that guest must not start
     * without this service.
     */
    String UNSETTLED = "replication/unsettled";

    /** A directory of the cluster file system with one file for each replicated guest. A new guest must delete the file with its ID. */
    String LINEAGE = "replication";

    /**
     * The complete copies that one node has reported.
     *
     * @param time the point in time that they show
     * @param diverged whether the guest has continued from an earlier state, so that it lacks some of their writes
     */
    record Replica(String node, Instant time, List<String> volumes, boolean diverged) {}

    /**
     * Lists the replicas of a guest on all nodes, the best for a recovery first. Reads only the cluster file system, and needs no
     * reservation. A node of release 0.2 reports nothing. The default is empty.
     */
    default List<Replica> replicas(long guest) throws StorageException {
        return List.of();
    }

    /** Fails unless this node has a complete copy of each volume, from one point in time. HA calls this before it recovers a guest. */
    void requireCopies(long guest, List<String> volumes) throws StorageException, InterruptedException;

    /**
     * Completes an interrupted update of the guest's replicas, which then become its disks. Called before each start.
     *
     * @param settings the guest's current settings
     * @throws StorageException if an attached disk is an incomplete replica
     */
    void beforeStart(long guest, Map<String, String> settings) throws StorageException, InterruptedException;
}
