package org.quorate.storage;

import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The volumes that one operation on a guest uses. All nodes see the claims on shared storage, and no other guest, node or command can take a
 * conflicting one. Claims of one guest on one node do not conflict, so the caller must have reserved the guest. Thread safe.
 */
@ProviderType
public interface VolumeClaim extends AutoCloseable {
    /** What an operation does with an existing volume. */
    enum Use {
        /** Names the volume in a configuration. Prevents that the volume is filled, resized, renamed or deleted elsewhere. */
        ATTACH,

        /** Reads data that must not change. Refused while a process writes to the volume, except the guest's own on this node. */
        READ,

        /**
         * Starts the guest's process. Refused while another node runs the guest on the volume. Outlives the operation and the node's process,
         * until {@link Volumes#markStopped}.
         */
        RUN,

        /** Deletes the volume later in the operation. Excludes every other claim. */
        DELETE
    }

    /**
     * Claims all volumes, or none. Waits up to 10 seconds for a conflicting claim, and 40 seconds for a Ceph client that may be dead. Needs quorum
     * for shared storage. Ignores host paths.
     *
     * @throws StorageException with the other user
     */
    void add(Collection<String> volumes, Use use, Consumer<String> log) throws StorageException, InterruptedException;

    /** Creates a volume of the guest as {@link Volumes#allocate} does, and keeps it claimed for writing. */
    Volume allocate(String storage, Optional<String> name, Optional<String> format, long bytes)
            throws StorageException, InterruptedException;

    /** Throws unless the claims still hold. Call this before committing the operation's result. */
    void check() throws StorageException, InterruptedException;

    /** Ends the claims, except those for {@link Use#RUN}. Does not block. */
    @Override
    void close();
}
