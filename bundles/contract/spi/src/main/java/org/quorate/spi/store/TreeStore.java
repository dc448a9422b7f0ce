package org.quorate.spi.store;

import java.util.Comparator;
import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Persistent storage for one node's replica. An OSGi service that is ready for use when it is registered. A store with
 * corrupt content is registered too and reports the corruption from {@link #load}, because another member may have an
 * intact copy.
 */
@ConsumerType
public interface TreeStore {
    /**
     * Returns all rows in any order; none for a new store. The caller keeps their arrays, so the store must not reuse
     * them.
     */
    List<StoredEntry> load() throws StoreException;

    /**
     * Applies the changes in order, in one transaction.
     *
     * @param durability the failures that the changes survive once the call returns; {@link Durability#POWER} also
     *     covers all earlier commits
     * @throws StoreException if the commit fails; no part of the batch is stored
     */
    void commit(List<StoreChange> batch, Durability durability) throws StoreException;

    /**
     * Returns rows above an inode in ascending order, for verification. Reading stops when their total content reaches
     * {@code bytes}; at least one row is returned if any exists.
     *
     * @throws StoreException if reading fails or finds corruption
     */
    default List<StoredEntry> read(long aboveInode, int bytes) throws StoreException {
        return load().stream()
                .filter(row -> row.inode() > aboveInode)
                .sorted(Comparator.comparingLong(StoredEntry::inode))
                .toList();
    }

    /**
     * Checks for corruption that reading rows does not reveal. May take a long time, and runs on another thread,
     * concurrently with all other methods.
     *
     * @throws StoreException if it finds corruption
     */
    default void examine() throws StoreException {}

    /** Moves the existing data aside, stores these rows instead and fsyncs them. The operation is atomic. */
    default void replace(List<StoredEntry> rows) throws StoreException {
        throw new StoreException(this + ": is damaged, and this store cannot replace its content; restore a backup");
    }
}
