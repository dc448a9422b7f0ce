package org.quorate.storage;

import java.util.Optional;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;
import org.quorate.access.Caller;

/** Maintains the archives of {@code vzdump} that this node can reach. The caller must have authorized each operation. An OSGi service; thread safe. */
@ProviderType
public interface BackupArchives {
    /**
     * Sets or clears the protection of an archive against pruning and deletion. Needs quorum.
     *
     * @param caller determines the default of the storage's {@code max-protected-backups}
     */
    void protect(Caller caller, String volume, boolean protect) throws StorageException, InterruptedException;

    /** Replaces the notes of an archive. An empty text removes them. */
    void setNotes(String volume, String notes) throws StorageException, InterruptedException;

    /**
     * Removes the older archives of the guest whose backup has just succeeded. The new archive stays in any case.
     *
     * @param archive its volume ID, or its absolute path if it is not on a storage
     * @param retention a value of {@code prune-backups}; empty for that of the storage
     * @param log receives a line for each removed archive
     */
    void pruneAfter(String archive, Optional<String> retention, Consumer<String> log)
            throws StorageException, InterruptedException;
}
