package org.quorate.spi.storage;

import org.osgi.annotation.versioning.ProviderType;
import org.quorate.storage.StorageException;

/** Serializes the changes of one storage: across the cluster if the storage is shared, and otherwise on this node. Not reentrant. */
@ProviderType
public interface StorageLock {
    /** One acquisition. On shared storage it expires after 120 seconds, so do slow work, such as zeroing, without it. */
    @ProviderType
    interface Held extends AutoCloseable {
        /** Throws if the lock was lost. Call this immediately before each change. */
        void check() throws StorageException;

        /** Releases the lock. */
        @Override
        void close();
    }

    /**
     * Waits for the lock.
     *
     * @throws StorageException if the lock is not free within 60 seconds, or if the storage is shared and the node is not quorate
     */
    Held acquire() throws StorageException, InterruptedException;
}
