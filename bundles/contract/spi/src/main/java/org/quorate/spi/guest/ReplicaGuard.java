package org.quorate.spi.guest;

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
