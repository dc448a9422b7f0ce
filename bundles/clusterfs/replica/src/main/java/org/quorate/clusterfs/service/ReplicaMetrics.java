package org.quorate.clusterfs.service;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.quorate.clusterfs.replica.Mode;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.spi.metrics.DurationHistogram;
import org.quorate.spi.metrics.MetricSink;

/** The counts and timings of the replica. Thread safe; recording neither allocates nor locks. */
final class ReplicaMetrics {
    private static final double[] WRITE_BOUNDS = {0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 5
    };
    private static final double[] WAIT_BOUNDS = {0.01, 0.05, 0.25, 1, 2.5, 5, 10, 30, 120};

    /** How a change ended for its caller. */
    enum Result {
        OK,
        /** Invalid, such as a change of a file that does not exist. */
        REJECTED,
        NO_QUORUM,
        /** The cluster or the store could not complete it. */
        FAILED;

        static Result of(Errno errno, String reason) {
            if (reason.equals(Errors.NO_QUORUM)) {
                return NO_QUORUM;
            }
            return errno == Errno.EBUSY || errno == Errno.EIO ? FAILED : REJECTED;
        }
    }

    private final AtomicLongArray writes = new AtomicLongArray(Result.values().length);
    private final AtomicLong brokenLocks = new AtomicLong();
    private final DurationHistogram deliveries = DurationHistogram.withBounds(WRITE_BOUNDS);
    private final DurationHistogram commits = DurationHistogram.withBounds(WRITE_BOUNDS);
    private final DurationHistogram fsyncs = DurationHistogram.withBounds(WRITE_BOUNDS);
    private final DurationHistogram synchronisations = DurationHistogram.withBounds(WAIT_BOUNDS);
    private final DurationHistogram lockWaits = DurationHistogram.withBounds(WAIT_BOUNDS);

    private volatile boolean synced;

    // Guarded by the replica's guard.
    private boolean syncing;
    private long syncingSinceNanos;

    void ended(Result result) {
        writes.incrementAndGet(result.ordinal());
    }

    void delivered(long nanos) {
        deliveries.recordNanos(nanos);
    }

    void committed(long nanos) {
        commits.recordNanos(nanos);
        fsyncs.recordNanos(nanos);
    }

    void waitedForLock(long nanos) {
        lockWaits.recordNanos(nanos);
    }

    void brokeLock() {
        brokenLocks.incrementAndGet();
    }

    void moved(Mode to, long nowNanos) {
        synced = to == Mode.SYNCED;
        if (synced && syncing) {
            synchronisations.recordNanos(nowNanos - syncingSinceNanos);
        }
        if (to == Mode.START_SYNC && !syncing) {
            syncingSinceNanos = nowNanos;
        }
        syncing = to == Mode.START_SYNC || (syncing && to == Mode.UPDATE);
    }

    void collect(MetricSink sink) {
        sink.flag("quorate_store_synced", "Whether the replica is synchronized with the other members.", synced);
        for (var result : Result.values()) {
            sink.counter(
                    "quorate_store_writes_total",
                    "Changes requested on this node: ok, rejected (invalid), no_quorum, or failed (timeout or I/O"
                            + " error).",
                    (double) writes.get(result.ordinal()),
                    "result",
                    result.name().toLowerCase(Locale.ROOT));
        }
        sink.histogram(
                "quorate_delivery_seconds",
                "Time from a local change of the cluster file system to its ordered delivery on this node.",
                deliveries);
        sink.histogram("quorate_store_commit_seconds", "Duration of the store's transactions.", commits);
        sink.histogram("quorate_store_fsync_seconds", "Duration of the transactions that end with an fsync.", fsyncs);
        sink.histogram(
                "quorate_store_sync_seconds",
                "Duration of a synchronization of the replicas after a membership change.",
                synchronisations);
        sink.histogram(
                "quorate_lock_wait_seconds",
                "Time that ClusterTree.lock has waited. Programs that retry mkdir on the mount are not measured.",
                lockWaits);
        sink.counter(
                "quorate_lock_broken_total",
                "Removals of expired locks that this node requested; only the lowest member does.",
                (double) brokenLocks.get());
    }
}
