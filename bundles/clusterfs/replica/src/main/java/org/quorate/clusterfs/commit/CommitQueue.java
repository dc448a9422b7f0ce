package org.quorate.clusterfs.commit;

import java.util.ArrayDeque;
import java.util.List;
import org.quorate.clusterfs.replica.Checkpoint;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;

/**
 * Groups applied changes into transactions, in order. A commit contains everything that was applied before it. A change that no request
 * waits for stays here for a {@linkplain #delayNanos while}, to share a transaction with later changes. Every commit ends with an fsync.
 *
 * <p>The queue never slows the group down. A batch holds each entry once, so a stalled store keeps little besides the current copy.
 *
 * @param <B> a barrier, see {@link Batch}
 */
public final class CommitQueue<B> {
    /** Maximum delay of a batch with a checkpoint that is not urgent. */
    public static final long MAX_DELAY_NANOS = 10_000_000;

    /** Maximum delay of a batch without a checkpoint. It has only temporary files, and releases and renewals of locks. */
    public static final long MAX_DEFERRAL_NANOS = 1_000_000_000;

    /** A larger batch is committed without delay. */
    private static final long MAX_DELAYED_BYTES = 1 << 20;

    /** Batches that end with a barrier, oldest first. They precede {@link #open}. */
    private final ArrayDeque<Batch<B>> sealed = new ArrayDeque<>();

    private Batch<B> open = new Batch<>();

    /** Adds a change. */
    public void add(Tree after, List<Entry> put, List<Entry> removed) {
        open.add(after, put, removed);
    }

    /** Adds a checkpoint, which is reported when all earlier changes and barriers are on disk. */
    public void mark(Checkpoint checkpoint) {
        open.mark(checkpoint);
    }

    /** Requests that everything in the queue is committed and synced without delay. */
    public void hurry() {
        open.hurry();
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

    /** Returns for how long the next batch may stay in memory. */
    public long delayNanos() {
        if (!sealed.isEmpty() || open.isAwaited() || open.bytes() > MAX_DELAYED_BYTES) {
            return 0;
        }
        return open.checkpoint() != null ? MAX_DELAY_NANOS : MAX_DEFERRAL_NANOS;
    }

    /** Removes and returns the oldest batch, which may be empty. */
    public Batch<B> take() {
        if (!sealed.isEmpty()) {
            return sealed.remove();
        }
        var batch = open;
        open = new Batch<>();
        return batch;
    }
}
