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
    /** The service property with the type, as in {@code storage.cfg}. Of the built-in types, only lvmthin and rbd can be replaced. */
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

    /**
     * Grows an existing volume that is smaller than {@code bytes}. The new space must read as zeros. The default refuses.
     *
     * @param inUse whether QEMU has the volume open; QEMU then grows a file itself, but not a block device
     * @return the new size in bytes, which may be rounded up
     */
    default long resize(StorageSettings storage, String name, long bytes, boolean inUse, StorageLock lock)
            throws StorageException, InterruptedException {
        throw new StorageException("the plugin for the type " + storage.type()
                + " cannot resize volumes; move the disk to another storage");
    }

    /**
     * Renames an existing, unused volume, for a template. Fails if the new name exists.
     *
     * @return false if the driver cannot rename volumes, which is the default
     */
    default boolean rename(StorageSettings storage, String name, String newName, StorageLock lock)
            throws StorageException, InterruptedException {
        return false;
    }
}
