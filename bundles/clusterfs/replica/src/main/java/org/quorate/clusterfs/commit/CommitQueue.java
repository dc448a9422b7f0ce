package org.quorate.clusterfs.commit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;

/**
 * Groups applied changes into transactions, in order. A commit contains everything that was applied before it, so the node with
 * the highest stored version has all acknowledged changes.
 *
 * <p>A change that no local request waits for is on the disk of the node that acknowledges it. It may therefore wait here for
 * {@link #MAX_DELAY_NANOS}, to share a transaction with later changes.
 *
 * @param <W> a request that waits for the commit
 * @param <B> a barrier, see {@link Batch}
 */
public final class CommitQueue<W, B> {
    /** Maximum time for which a batch that is not {@link #isUrgent urgent} stays in memory. */
    public static final long MAX_DELAY_NANOS = 10_000_000;

    /** A larger batch is committed without delay. */
    private static final long MAX_DELAYED_BYTES = 1 << 20;

    /** With a larger batch, delivery waits, and so does the group. */
    private static final long MAX_BYTES = 64L << 20;

    /** Batches that end with a barrier, oldest first. They precede {@link #open}. */
    private final ArrayDeque<Batch<W, B>> sealed = new ArrayDeque<>();

    private Batch<W, B> open = new Batch<>();

    /** Adds a change, and returns whether it is the first of its batch. */
    public boolean add(Tree after, List<Entry> put, List<Entry> removed) {
        boolean first = open.tree() == null;
        open.add(after, put, removed);
        return first;
    }

    /** Adds a request that waits until all earlier changes are on disk. */
    public void await(W waiter) {
        open.waiters().add(waiter);
    }

    /** Adds a barrier, which runs after all earlier changes are on disk and before a later one is committed. */
    public void barrier(B barrier) {
        open.endWith(barrier);
        sealed.add(open);
        open = new Batch<>();
    }

    public boolean isEmpty() {
        return sealed.isEmpty() && open.isEmpty();
    }

    /** Returns whether the next batch must be committed without delay. */
    public boolean isUrgent() {
        return !sealed.isEmpty() || open.isAwaited() || isLarge();
    }

    /** Returns whether the collecting batch is too large to be delayed. */
    public boolean isLarge() {
        return open.bytes() > MAX_DELAYED_BYTES;
    }

    /** Returns whether further changes may be applied. */
    public boolean hasRoom() {
        return open.bytes() <= MAX_BYTES;
    }

    /** Removes and returns the oldest batch, which may be empty. */
    public Batch<W, B> take() {
        if (!sealed.isEmpty()) {
            return sealed.remove();
        }
        var batch = open;
        open = new Batch<>();
        return batch;
    }

    /** Returns the waiters of all batches. */
    public List<W> waiters() {
        var all = new ArrayList<W>();
        sealed.forEach(batch -> all.addAll(batch.waiters()));
        all.addAll(open.waiters());
        return all;
    }
}
