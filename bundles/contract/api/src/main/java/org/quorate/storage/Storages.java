package org.quorate.storage;

import java.util.List;
import java.util.function.Predicate;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Serves the operator's requests for the storage in {@code storage.cfg} on this node; guests use {@link Volumes}. The caller must have
 * authorized each operation. An OSGi service; thread safe.
 */
@ProviderType
public interface Storages {
    /**
     * Measures storages in parallel, in the order of {@code storage.cfg}. A storage that does not respond within 3 seconds has a problem.
     *
     * @param selected accepts the IDs of the storages to measure
     * @param mount whether to mount network storage that is not mounted yet; the timeout is then 20 seconds
     * @throws StorageException if {@code storage.cfg} cannot be read
     */
    List<StorageStatus> status(Predicate<String> selected, boolean mount) throws StorageException, InterruptedException;

    /**
     * Lists the volumes of a storage, ordered by ID. Mounts the storage if necessary.
     *
     * @throws StorageException if the storage is not active
     */
    List<ListedVolume> content(String storage) throws StorageException, InterruptedException;

    /** Throws unless a volume exists and no guest's configuration, process or operation uses it. Needs quorum. */
    void requireUnused(String volume) throws StorageException, InterruptedException;

    /** Performs the check of {@link #requireUnused}, and deletes the volume and its data. */
    void freeUnused(String volume) throws StorageException, InterruptedException;

    /** Lists the claims of all nodes on shared storage. The default knows none. */
    default List<ClaimedVolume> claims() throws StorageException {
        return List.of();
    }

    /**
     * Deletes the claims of a node that is offline, on the operator's word that it is off. Needs quorum.
     *
     * @param force whether to accept an online node, which publishes the claims that it still holds again
     * @return the number of claims
     */
    default int releaseClaims(String node, boolean force) throws StorageException, InterruptedException {
        throw new StorageException("cannot release claims; update the bundle org.quorate.storage");
    }
}
