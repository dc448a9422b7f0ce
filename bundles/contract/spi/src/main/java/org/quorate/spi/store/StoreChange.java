package org.quorate.spi.store;

/** A change to one row. */
public sealed interface StoreChange {
    /** Writes a row, replacing the one with the same inode. */
    record Put(StoredEntry entry) implements StoreChange {}

    /** Removes a row, if it exists. */
    record Delete(long inode) implements StoreChange {}
}
