package org.quorate.clusterfs.commit;

import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.replica.Checkpoint;

/**
 * Decides which commits end with an fsync: those that a request or a barrier waits for, and any other once the oldest unsynced
 * commit is {@link #MAX_UNSYNCED_NANOS} old. It also tells when a checkpoint is on disk.
 */
public final class SyncPolicy {
    /** Maximum time for which a commit stays without an fsync. */
    public static final long MAX_UNSYNCED_NANOS = 50_000_000;

    private boolean unsynced;
    private long sinceNanos;
    private @Nullable Checkpoint unreported;

    /** Returns whether to sync this batch. An empty batch means that the writer is idle or closing, which is a time to sync. */
    public boolean mustSync(Batch<?> batch, long nowNanos) {
        return batch.isAwaited() || batch.isEmpty() || unsynced && nanosUntilDue(nowNanos) <= 0;
    }

    /** Notes a commit without an fsync. */
    public void committed(long nowNanos) {
        sinceNanos = unsynced ? sinceNanos : nowNanos;
        unsynced = true;
    }

    /** Notes that no fsync is pending: all commits are on disk, or the store has failed. */
    public void clear() {
        unsynced = false;
    }

    /** Notes that a batch is committed and its barrier has run. Returns the checkpoint that has become durable, or null. */
    public @Nullable Checkpoint completed(Batch<?> batch) {
        var last = batch.checkpoint() != null ? batch.checkpoint() : unreported;
        unreported = unsynced ? last : null;
        return unsynced ? null : last;
    }

    /** Returns whether a loss of power could roll back a commit. */
    public boolean isPending() {
        return unsynced;
    }

    /** Returns the time until the pending fsync is due; it is negative when overdue. */
    public long nanosUntilDue(long nowNanos) {
        return sinceNanos + MAX_UNSYNCED_NANOS - nowNanos;
    }
}
