package org.quorate.storage;

import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Manages the volumes of the storage in {@code storage.cfg} on this node. The caller must have authorized each operation. An OSGi
 * service; thread safe. Methods mount a storage if necessary, and may block on it.
 */
@ProviderType
public interface Volumes {
    /** Lists the volumes of a storage. */
    List<Volume> list(String storage) throws StorageException, InterruptedException;

    /**
     * Describes a volume without activating it.
     *
     * @param volume a volume ID, or the absolute path of a host file, directory or block device
     * @return empty if the storage is available and has no such volume
     */
    Optional<Volume> find(String volume) throws StorageException, InterruptedException;

    /**
     * Creates an empty volume that reads as zeros. Nothing remains if this fails.
     *
     * @param name the name after the colon, such as {@code 100/vm-100-disk-0.raw}; if empty, the guest's first free name is used
     * @param format if empty, the format that the name implies, or else the default of the storage
     * @throws StorageException also if the name exists
     */
    Volume allocate(String storage, long guest, Optional<String> name, Optional<String> format, long bytes)
            throws StorageException, InterruptedException;

    /**
     * Makes a volume available at its path. Does nothing if it is active.
     *
     * @param volume as for {@link #find}
     * @throws StorageException also if the volume does not exist
     */
    Volume activate(String volume) throws StorageException, InterruptedException;

    /** Releases a volume that this node no longer uses. Does nothing if it is inactive. */
    void deactivate(String volume) throws StorageException, InterruptedException;

    /**
     * Names a guest's setting that leads to the same data as a volume, under any name. The default finds none.
     *
     * @param guest the guest that is about to give the volume up; its configuration is ignored
     * @param kept the volumes and host paths that this guest goes on using
     * @return empty also if the volume does not exist
     */
    default Optional<String> findUser(String volume, long guest, List<String> kept)
            throws StorageException, InterruptedException {
        return Optional.empty();
    }

    /**
     * Throws if deleting, renaming or overwriting a volume would harm a user: a process of this machine, another guest, or its owner under
     * another name. The caller answers for the owner's settings that have this ID. The default checks nothing.
     */
    default void requireDisposable(String volume) throws StorageException, InterruptedException {}

    /** Checks {@link #requireDisposable}, and deletes a volume and its data. Does nothing if it does not exist. Refuses a host path. */
    void free(String volume) throws StorageException, InterruptedException;

    /**
     * Returns why the storage of a volume is missing on this node, such as a file system that is not mounted or does not respond. Empty
     * if the storage is present, even without this volume, and if {@code storage.cfg} does not enable it here. The default finds no reason.
     *
     * @param volume as for {@link #find}
     */
    default Optional<String> outage(String volume) throws InterruptedException {
        return Optional.empty();
    }
}
