package org.quorate.clusterfs.service;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.spi.store.StoreChange;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.StoredEntry;
import org.quorate.spi.store.TreeStore;

/**
 * Compares the store with the tree in memory, a slice each second, the whole of it each hour. What differs is found as
 * the file system gives it: a damaged sector that the kernel still has in its cache shows later.
 */
final class Scrub {
    private static final long SLICE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final int SLICE_BYTES = 1 << 20;

    /** Below the row of the version. */
    private static final long BEGIN = -1;

    private final TreeStore store;
    private long above = BEGIN;
    private long dueNanos;

    Scrub(TreeStore store, long nanos) {
        this.store = store;
        this.dueNanos = nanos + PAUSE_NANOS;
    }

    long dueNanos() {
        return dueNanos;
    }

    /** Whether the next slice is the first one. */
    boolean isBeginning() {
        return above == BEGIN;
    }

    /** Compares one slice. Answers what makes the store right: mostly nothing. */
    List<StoreChange> next(Tree tree, long nanos) throws StoreException {
        var rows = store.read(above, SLICE_BYTES);
        long last = rows.isEmpty() ? Long.MAX_VALUE : rows.getLast().inode();
        var changes = new ArrayList<StoreChange>();
        for (var row : rows) {
            if (tree.entry(row.inode()) == null) {
                changes.add(new StoreChange.Delete(row.inode()));
            }
        }
        int at = 0;
        if (above == BEGIN) {
            compare(rows, at, Rows.version(tree), changes);
        }
        for (var entry : tree.inodesFrom(above + 1)) {
            if (entry.inode() > last) {
                break;
            }
            while (at < rows.size() && rows.get(at).inode() < entry.inode()) {
                at++;
            }
            compare(rows, at, Rows.of(entry), changes);
        }
        above = rows.isEmpty() ? BEGIN : last;
        dueNanos = nanos + (rows.isEmpty() ? PAUSE_NANOS : SLICE_NANOS);
        return changes;
    }

    private static void compare(List<StoredEntry> rows, int at, StoredEntry expected, List<StoreChange> changes) {
        if (at == rows.size() || !Rows.isSame(rows.get(at), expected)) {
            changes.add(new StoreChange.Put(expected));
        }
    }
}
