package org.quorate.spi.guest;

import org.osgi.annotation.versioning.ConsumerType;
import org.quorate.storage.StorageException;

/**
 * Lets a migration replace the copies that storage replication keeps on this node. An optional service: without it, a migration treats an
 * existing volume as foreign data and copies to another name.
 *
 * <p>The caller has reserved the guest. After a crash it repeats calls, so every method must be idempotent and durable on return.
 */
@ConsumerType
public interface Replicas {
    /**
     * Frees the name of a replica on the target, and preserves its data. Either {@link #replaced} or {@link #restore} follows, even if
     * this method fails or returns false.
     *
     * @return false if the volume is not a replica of this guest; it must then stay untouched
     */
    boolean setAside(long guest, String volume) throws StorageException, InterruptedException;

    /** Deletes what {@link #setAside} preserved, if anything: the guest has arrived with current data. */
    void replaced(long guest, String volume) throws StorageException, InterruptedException;

    /** Undoes {@link #setAside} after a failed migration. Does nothing if nothing was preserved, and never overwrites a volume. */
    void restore(long guest, String volume) throws StorageException, InterruptedException;

    /** Records on the source that a volume has become a replica, because its guest has moved to the target of a replication job. */
    void retained(long guest, String volume) throws StorageException, InterruptedException;
}
