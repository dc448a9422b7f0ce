package org.quorate.storage;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Manages the volumes of the storage in {@code storage.cfg} on this node. The caller must have authorized each operation. An OSGi
 * service; thread safe. Methods mount a storage if necessary, and may block on it.
 *
 * <p>Each change holds a {@linkplain VolumeClaim claim} for the volume's owner on this node, and fails if another user has a conflicting one.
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
     * another name. The caller answers for the owner's settings that have this ID, if the owner belongs to this node. The default checks nothing.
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

    /**
     * Examines an untrusted image, and returns it with its true format and virtual size. The format is detected for the content types
     * {@code import} and {@code iso} and for host files, but never for a guest's disk or a block device, whose data a guest may control.
     *
     * @param volume as for {@link #find}
     * @throws StorageException also if the image refers to other files, is damaged, or is no disk image
     */
    default Volume inspect(String volume) throws StorageException, InterruptedException {
        throw unsupported("inspect " + volume);
    }

    /**
     * Copies the data that a guest sees, sparsely and durably, without a timeout. A directory can be copied only to a directory. Both
     * volumes must be active, and are opened in the format that they state, so pass an untrusted source through {@link #inspect} first.
     *
     * @param target reads as zeros, and is at least as large as the source; the caller frees it after a failure
     * @param bytesPerSecond 0 for no limit
     * @throws StorageException also if the source refers to other files
     */
    default void copy(Volume source, Volume target, long bytesPerSecond, Consumer<String> log)
            throws StorageException, InterruptedException {
        throw unsupported("copy " + source.id());
    }

    /**
     * Grows a volume to at least a size. The new space reads as zeros. A volume that is large enough, or a directory, is left unchanged.
     *
     * @param inUse whether QEMU has the volume open; only a block device is then grown, and the caller has QEMU do the rest
     * @return the volume with its new size
     */
    default Volume resize(String volume, long bytes, boolean inUse) throws StorageException, InterruptedException {
        throw unsupported("resize " + volume);
    }

    /**
     * Gives a disk the prefix {@code base-}, and returns it. May be repeated with the old or the new ID. On a storage whose driver cannot
     * rename, the disk keeps its name.
     */
    default Volume makeTemplate(String volume) throws StorageException, InterruptedException {
        throw unsupported("rename " + volume);
    }

    /**
     * Returns the directory of a content type, such as {@code backup}, and creates it if necessary.
     *
     * @throws StorageException also if the storage does not hold files, or does not allow the content type
     */
    default Path directory(String storage, String content) throws StorageException, InterruptedException {
        throw unsupported("write to storage '" + storage + "'");
    }

    /**
     * Compares the data that a guest sees on two active volumes, without a timeout. Call this before deleting the source of a {@link #copy}.
     *
     * @throws StorageException also if they differ
     */
    default void verify(Volume source, Volume copy, Consumer<String> log)
            throws StorageException, InterruptedException {
        throw unsupported("verify " + copy.id());
    }

    /** Returns the guard for a caller that fills a volume itself. The default checks nothing. */
    default SpaceGuard spaceGuard(String volume) throws StorageException {
        return () -> {};
    }

    /**
     * Begins the claims of an operation on a guest that the caller has reserved. Does not block. The default claims nothing.
     *
     * @param operation names the operation in the refusals that others get
     */
    default VolumeClaim claim(long guest, String operation) {
        return new UncheckedClaim(this, guest);
    }

    /** Adds claims for {@link VolumeClaim.Use#RUN} without any check, for a process that exists or arrives by migration. Does not block. */
    default void markRunning(long guest, Collection<String> volumes) throws StorageException {}

    /** Ends a guest's claims for {@link VolumeClaim.Use#RUN}, once it has no process on this node. Does not block. */
    default void markStopped(long guest) {}

    /** Returns the guests that have claims for {@link VolumeClaim.Use#RUN} on this node. Does not block. */
    default Set<Long> markedRunning() {
        return Set.of();
    }

    private static StorageException unsupported(String action) {
        return new StorageException("cannot " + action + "; update the bundle org.quorate.storage");
    }
}
