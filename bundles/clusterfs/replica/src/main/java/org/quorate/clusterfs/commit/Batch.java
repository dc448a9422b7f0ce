package org.quorate.clusterfs.commit;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.replica.Checkpoint;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;

/**
 * The changes of one transaction. It holds only the last state of an entry that changed several times.
 *
 * @param <B> a barrier: a write to another file that must follow this batch and precede the next
 */
public final class Batch<B> {
    private final Map<Long, Optional<Entry>> rows = new LinkedHashMap<>();
    private @Nullable Tree tree;
    private @Nullable B barrier;
    private @Nullable Checkpoint checkpoint;
    private boolean urgent;
    private long bytes;

    Batch() {}

    void add(Tree after, List<Entry> put, List<Entry> removed) {
        for (var entry : removed) {
            replace(entry.inode(), Optional.empty());
        }
        for (var entry : put) {
            replace(entry.inode(), Optional.of(entry));
        }
        tree = after;
    }

    private void replace(long inode, Optional<Entry> row) {
        var before = rows.put(inode, row);
        bytes += size(row) - (before == null ? 0 : size(before));
    }

    private static int size(Optional<Entry> row) {
        return row.map(Entry::size).orElse(0);
    }

    void endWith(B last) {
        barrier = last;
    }

    long bytes() {
        return bytes;
    }

    /** Returns the rows by inode; an empty value deletes the row. */
    public Map<Long, Optional<Entry>> rows() {
        return rows;
    }

    void mark(Checkpoint last) {
        checkpoint = last;
    }

    void hurry() {
        urgent = true;
    }

    /** Returns the last checkpoint that this batch covers, or null. */
    public @Nullable Checkpoint checkpoint() {
        return checkpoint;
    }

    /** Returns the state after all changes of the batch, or null if the batch has none. */
    public @Nullable Tree tree() {
        return tree;
    }

    /** Returns the barrier that has yet to run, or null. */
    public @Nullable B barrier() {
        return barrier;
    }

    /** Notes that the barrier has run. */
    public void barrierPassed() {
        barrier = null;
    }

    public boolean isEmpty() {
        return tree == null && checkpoint == null && !isAwaited();
    }

    /** Returns whether a request or a barrier waits until the batch is on disk. */
    boolean isAwaited() {
        return urgent || barrier != null;
    }

    /** Adds the changes and the barrier of the next batch for a retry, but not its checkpoint. Changes never cross a barrier. */
    public void absorb(Batch<B> next) {
        assert barrier == null : "changes never cross a barrier";
        rows.putAll(next.rows);
        barrier = next.barrier;
        tree = next.tree == null ? tree : next.tree;
    }
}
