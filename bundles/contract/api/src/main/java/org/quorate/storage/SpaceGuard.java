package org.quorate.storage;

import org.osgi.annotation.versioning.ProviderType;

/** Keeps the writer of a volume from using up the space that running guests need: 256 MiB, or 5% of the storage if that is less. Not thread safe. */
@ProviderType
@FunctionalInterface
public interface SpaceGuard {
    /** Throws if the storage has reached its reserve. Call this between writes; most calls return without measuring. */
    void check() throws StorageException, InterruptedException;
}
