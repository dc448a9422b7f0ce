package org.quorate.spi.storage;

import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;
import org.quorate.storage.ListedVolume;
import org.quorate.storage.StorageException;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.Volume;

/**
 * Implements a type of storage. Register it as a service:
 *
 * <pre>{@code @Component(property = StorageDriver.TYPE + "=zfspool")}</pre>
 *
 * <p>Methods are called concurrently, only for storage that is enabled on this node, and are interrupted when they are overdue. A {@code
 * name} is the text after the colon of a volume ID, as a user wrote it. Report an expected failure as a {@link StorageException} with the
 * problem and the remedy; the caller adds the storage ID.
 */
@ConsumerType
public interface StorageDriver {
    /** The service property with the type, as in {@code storage.cfg}. The built-in types cannot be replaced. */
    String TYPE = "quorate.storage.type";

    /** Mounts or connects the storage, unless it is connected. Called before each operation on volumes. */
    default void connect(StorageSettings storage) throws StorageException, InterruptedException {}

    /**
     * Measures the storage without changing anything. Called every 10 seconds.
     *
     * @return empty if the storage will be connected or created when it is first used
     */
    Optional<StorageUsage> usage(StorageSettings storage) throws StorageException, InterruptedException;

    /** Lists the volumes. */
    List<ListedVolume> list(StorageSettings storage) throws StorageException, InterruptedException;

    /** Describes a volume without activating it; empty if it does not exist. */
    default Optional<Volume> find(StorageSettings storage, String name) throws StorageException, InterruptedException {
        return list(storage).stream()
                .map(ListedVolume::volume)
                .filter(volume -> volume.id().equals(storage.id() + ":" + name))
                .findFirst();
    }

    /** Creates a volume that reads as zeros. Fails if the name exists, and leaves nothing behind after a failure. */
    Volume allocate(StorageSettings storage, Allocation request, StorageLock lock)
            throws StorageException, InterruptedException;

    /** Makes an existing volume available at its path. Does nothing if it is active. */
    default void activate(StorageSettings storage, String name) throws StorageException, InterruptedException {}

    /** Releases an existing volume on this node. Does nothing if it is inactive. */
    default void deactivate(StorageSettings storage, String name) throws StorageException, InterruptedException {}

    /** Deletes a volume. Does nothing if it does not exist. */
    void free(StorageSettings storage, String name, StorageLock lock) throws StorageException, InterruptedException;
}
