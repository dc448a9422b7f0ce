package org.quorate.spi.store;

import java.util.Comparator;
import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * A durable home for the tree of one node; a service, ready for use when it is registered. One whose content is damaged is
 * registered, too, and says so when it is asked to {@link #load}: another member may have the tree.
 */
@ConsumerType
public interface TreeStore {
    /** All rows, in any order. Empty for a new store. The caller keeps their arrays, so the store must not reuse them. */
    List<StoredEntry> load() throws StoreException;

    /**
     * Makes the changes in order, in one transaction.
     *
     * @param durability what they survive from the return on; with {@link Durability#POWER}, so does everything that was
     *     committed before
     * @throws StoreException nothing of the batch is stored
     */
    void commit(List<StoreChange> batch, Durability durability) throws StoreException;

    /**
     * Rows above an inode, ascending, to be compared with what they should be: so many that their content together
     * reaches that size, at least one if there is one.
     *
     * @throws StoreException also if it finds damage
     */
    default List<StoredEntry> read(long aboveInode, int bytes) throws StoreException {
        return load().stream()
                .filter(row -> row.inode() > aboveInode)
                .sorted(Comparator.comparingLong(StoredEntry::inode))
                .toList();
    }

    /**
     * Looks for damage that reading rows does not show. May take long, and is called on another thread beside all other
     * methods.
     *
     * @throws StoreException if it finds some
     */
    default void examine() throws StoreException {}

    /**
     * Keeps what there is aside, and stores these rows in its place, forced to the disk. Either all of that is done or
     * nothing.
     */
    default void replace(List<StoredEntry> rows) throws StoreException {
        throw new StoreException(this + ": is damaged, and this store cannot begin anew; restore a backup");
    }
}
