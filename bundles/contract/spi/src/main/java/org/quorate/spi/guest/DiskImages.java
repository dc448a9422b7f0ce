package org.quorate.spi.guest;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;
import org.quorate.storage.Volume;

/** Gives storage replication and backups access to the disks of virtual machines. Thread safe; a guest has at most one snapshot at a time. */
@ConsumerType
public interface DiskImages {
    /** The job of a backup. Its snapshots need no marks. */
    String BACKUP = "backup";

    /**
     * A disk of a running guest.
     *
     * @param mark the {@link DiskSnapshot#mark} of the state that the replica has; empty text if there is none
     * @param scratch an existing directory for the data that the guest overwrites while the snapshot is open
     */
    record Source(String key, Volume volume, String mark, Path scratch) {}

    /** Opens an active volume that no guest uses. An image that is not writable does not prevent the start of a guest. */
    DiskImage open(Volume volume, boolean writable) throws IOException, InterruptedException;

    /**
     * Takes a snapshot of a guest that the caller has reserved, and pauses it for at most a moment. Afterwards, only the given marks and the
     * new ones are valid for the job. If the scratch space is full or slow, the snapshot fails, and the guest's writes do not.
     */
    DiskSnapshot capture(long guest, String job, List<Source> disks) throws IOException, InterruptedException;

    /** Returns the job whose snapshot of a guest is open, so that another one can wait. Does not block. The default knows none. */
    default Optional<String> holder(long guest) {
        return Optional.empty();
    }

    /** Removes a snapshot that was not closed, and invalidates the marks of a job. Does nothing if the guest is stopped. */
    void release(long guest, String job) throws IOException, InterruptedException;
}
