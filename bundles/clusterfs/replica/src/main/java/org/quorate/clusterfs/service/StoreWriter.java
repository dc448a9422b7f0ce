package org.quorate.clusterfs.service;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.commit.Batch;
import org.quorate.clusterfs.commit.CommitQueue;
import org.quorate.clusterfs.replica.Checkpoint;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreChange;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.TreeStore;
import org.quorate.threads.Supervised;

/**
 * The store thread. It commits the batches of a {@link CommitQueue} when they are due, and reports the checkpoints that are on disk.
 * The next batch collects during a commit.
 *
 * <p>A batch that fails is kept and retried, together with later changes, until the store accepts it. Damage is not a failure:
 * the tree in memory is intact, so wrong rows are written again ({@link Scrub}), and a store that cannot be read is replaced.
 */
final class StoreWriter {
    /** The pause before a retry doubles from the minimum to the maximum. */
    private static final long MIN_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long MAX_RETRY_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final System.Logger LOG = System.getLogger(StoreWriter.class.getName());

    private final TreeStore store;
    private final LongConsumer synced;
    private final Consumer<Checkpoint> onDisk;
    private final Consumer<String> failed;
    private final Runnable recovered;
    private final ReplicaMetrics metrics;
    private final Thread thread;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition work = lock.newCondition();

    private final CommitQueue<Barrier> queue = new CommitQueue<>();

    /** When the thread next takes a batch by itself. A change that can wait until then need not wake it. */
    private long dueNanos = System.nanoTime();

    private boolean scheduled;
    private boolean closing;
    private @Nullable StoreException damage;

    /** When the running commit began; null between commits. */
    private volatile @Nullable Long busySince;

    /** The duration of the last commit. */
    private volatile long lastSyncNanos;

    // ---- confined to the store thread

    private final Scrub scrub;
    private Tree stored;
    private boolean broken;
    private long retryNanos;

    /** Damage that is still to be repaired. */
    private @Nullable StoreException unrepaired;

    /** A write to another file that must be ordered with the commits. */
    interface Barrier {
        void run() throws IOException;
    }

    /**
     * Creates the writer of a store that contains {@code stored}.
     *
     * @param synced receives each version that a loss of power cannot roll back
     * @param onDisk receives each checkpoint that is synced
     * @param failed receives the cause when the store begins to fail
     * @param recovered runs when a failed store has all changes on disk again
     */
    StoreWriter(
            TreeStore store,
            Tree stored,
            LongConsumer synced,
            Consumer<Checkpoint> onDisk,
            Consumer<String> failed,
            Runnable recovered,
            ReplicaMetrics metrics) {
        this.metrics = metrics;
        this.recovered = recovered;
        this.store = store;
        this.synced = synced;
        this.onDisk = onDisk;
        this.stored = stored;
        this.scrub = new Scrub(store, System.nanoTime());
        this.failed = failed;
        this.thread =
                Thread.ofPlatform().name("quorate-clusterfs-store").daemon().unstarted(Supervised.vital(this::run));
    }

    void start() {
        thread.start();
    }

    /** Queues the difference that leads to a tree. */
    void write(Tree tree, List<Entry> put, List<Entry> removed) {
        lock.lock();
        try {
            queue.add(tree, put, removed);
            wake();
        } finally {
            lock.unlock();
        }
    }

    /** Reports a checkpoint when all earlier changes and barriers are on disk, unless the store fails first. */
    void mark(Checkpoint checkpoint) {
        lock.lock();
        try {
            queue.mark(checkpoint);
            wake();
        } finally {
            lock.unlock();
        }
    }

    /** Commits and syncs all earlier changes without delay. */
    void hurry() {
        lock.lock();
        try {
            queue.hurry();
            wake();
        } finally {
            lock.unlock();
        }
    }

    private void wake() {
        long due = System.nanoTime() + queue.delayNanos();
        if (!scheduled || due - dueNanos < 0) {
            scheduled = true;
            dueNanos = due;
            work.signal();
        }
    }

    /** Runs a barrier after all earlier changes are on disk and before any later one is committed. If it fails, the store has failed. */
    void between(Barrier barrier) {
        lock.lock();
        try {
            queue.barrier(barrier);
            wake();
        } finally {
            lock.unlock();
        }
    }

    /** Replaces a damaged store with a tree. */
    void replace(Tree tree, StoreException why) {
        lock.lock();
        try {
            queue.add(tree, List.of(), List.of());
            damage = why;
            work.signal();
        } finally {
            lock.unlock();
        }
    }

    private void found(StoreException found) {
        lock.lock();
        try {
            damage = found;
            work.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Returns how long the running commit has taken so far; zero between commits. */
    Duration busyFor() {
        var since = busySince;
        return since == null ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - since);
    }

    /**
     * Returns whether the last synced commit took less than this, and none is running. Otherwise repeats the measurement, by storing the
     * version of the given tree again.
     */
    boolean probe(Tree current, Duration limit) {
        if (busySince != null) {
            return false;
        }
        boolean fast = lastSyncNanos < limit.toNanos();
        if (!fast) {
            write(current, List.of(), List.of());
            hurry();
        }
        return fast;
    }

    /** Commits the queued changes and stops the thread. */
    void close() {
        lock.lock();
        try {
            closing = true;
            work.signal();
        } finally {
            lock.unlock();
        }
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        for (var batch = next(); !batch.isEmpty() || !closing(); batch = next()) {
            commit(batch);
            if (!broken && scrub.dueNanos() - System.nanoTime() <= 0) {
                scrub();
            }
            if (broken && !retry(batch)) {
                return;
            }
        }
    }

    /** Commits a failed batch and all later changes. Returns false if the writer was closed first. */
    private boolean retry(Batch<Barrier> failing) {
        retryNanos = MIN_RETRY_NANOS;
        while (true) {
            pause();
            if (closing()) {
                return false;
            }
            try {
                catchUp(failing);
            } catch (StoreException | IOException | RuntimeException e) {
                LOG.log(Level.DEBUG, "clusterfs: the store still fails: {0}", e.getMessage());
                retryNanos = Math.min(2 * retryNanos, MAX_RETRY_NANOS);
                continue;
            }
            broken = false;
            recovered.run();
            return true;
        }
    }

    /** Later changes join the failed batch, but never across a barrier. */
    private void catchUp(Batch<Barrier> failing) throws StoreException, IOException {
        boolean more;
        do {
            if (failing.barrier() == null) {
                var later = take();
                failing.absorb(later);
                stored = Objects.requireNonNullElse(later.tree(), stored);
            }
            more = failing.barrier() != null;
            store(failing, true);
            pass(failing);
            failing.rows().clear();
        } while (more);
    }

    private static void pass(Batch<Barrier> batch) throws IOException {
        var barrier = batch.barrier();
        if (barrier != null) {
            barrier.run();
            batch.barrierPassed();
        }
    }

    private void pause() {
        lock.lock();
        try {
            for (long left = retryNanos; left > 0 && !closing; ) {
                left = work.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            throw new AssertionError("the store thread is never interrupted", e);
        } finally {
            lock.unlock();
        }
    }

    private Batch<Barrier> take() {
        lock.lock();
        try {
            return queue.take();
        } finally {
            lock.unlock();
        }
    }

    private boolean closing() {
        lock.lock();
        try {
            return closing;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the next batch when it is due. It is empty when a scrub is due, and after closing. */
    private Batch<Barrier> next() {
        lock.lock();
        try {
            for (long left = nanosUntilDue(); left > 0 && !closing && damage == null; left = nanosUntilDue()) {
                var _ = work.awaitNanos(left);
            }
            var batch = queue.take();
            // A deferred change usually follows a commit.
            scheduled = !batch.isEmpty();
            dueNanos = System.nanoTime() + queue.delayNanos();
            return batch;
        } catch (InterruptedException e) {
            throw new AssertionError("the store thread is never interrupted", e);
        } finally {
            lock.unlock();
        }
    }

    private long nanosUntilDue() {
        long now = System.nanoTime();
        return Math.min(scrub.dueNanos() - now, scheduled ? dueNanos - now : Long.MAX_VALUE);
    }

    private void commit(Batch<Barrier> batch) {
        stored = Objects.requireNonNullElse(batch.tree(), stored);
        long began = System.nanoTime();
        busySince = began;
        try {
            store(batch, batch.tree() != null);
            pass(batch);
        } catch (StoreException | IOException | RuntimeException e) {
            fail(Objects.toString(e.getMessage(), e.toString()));
        } finally {
            busySince = null;
        }
        if (batch.tree() != null) {
            lastSyncNanos = System.nanoTime() - began;
        }
        var checkpoint = batch.checkpoint();
        if (checkpoint != null && !broken) {
            onDisk.accept(checkpoint);
        }
        // A round needs the digest of every entry, and writers wait for the round.
        batch.rows().values().forEach(row -> row.ifPresent(Entry::digest));
    }

    private void store(Batch<Barrier> batch, boolean changed) throws StoreException {
        var found = unrepaired != null ? unrepaired : takeDamage();
        if (found == null && !changed) {
            return;
        }
        try {
            if (found != null) {
                throw found;
            }
            long began = System.nanoTime();
            store.commit(changes(batch), Durability.POWER);
            metrics.committed(System.nanoTime() - began);
            synced.accept(stored.version());
        } catch (StoreException e) {
            replaceAfter(e);
        }
    }

    private @Nullable StoreException takeDamage() {
        lock.lock();
        try {
            var found = damage;
            damage = null;
            return found;
        } finally {
            lock.unlock();
        }
    }

    private void replaceAfter(StoreException e) throws StoreException {
        if (!e.isDamage()) {
            throw e;
        }
        if (unrepaired == null) {
            LOG.log(Level.WARNING, "clusterfs: {0}. Replacing it with the intact copy in memory", e.getMessage());
        }
        unrepaired = e;
        store.replace(Rows.all(stored));
        unrepaired = null;
        synced.accept(stored.version());
        takeDamage(); // found in the replaced store
    }

    private void scrub() {
        if (scrub.isBeginning()) {
            Thread.ofPlatform().name("quorate-clusterfs-examine").daemon().start(Supervised.logged(this::examine));
        }
        try {
            var changes = scrub.next(stored, System.nanoTime());
            if (!changes.isEmpty()) {
                LOG.log(Level.WARNING, "clusterfs: {0}: rewriting corrupt rows: {1}", store, changes.size());
                store.commit(changes, Durability.POWER);
            }
        } catch (StoreException | RuntimeException e) {
            if (e instanceof StoreException found && found.isDamage()) {
                found(found);
            } else {
                fail(Objects.toString(e.getMessage(), e.toString()));
            }
        }
    }

    /** Runs on its own thread, because it may take long. */
    private void examine() {
        try {
            store.examine();
        } catch (StoreException e) {
            if (e.isDamage()) {
                found(e);
            }
        }
    }

    private void fail(String message) {
        broken = true;
        failed.accept(message);
    }

    private List<StoreChange> changes(Batch<Barrier> batch) {
        var version = new StoreChange.Put(Rows.version(stored));
        var rows = new ArrayList<Map.Entry<Long, Optional<Entry>>>(batch.rows().entrySet());
        rows.add(Map.entry(0L, Optional.empty())); // inode 0 is the row of the version
        return new MappedList<>(rows, row -> {
            if (row.getKey() == 0) {
                return version;
            }
            return row.getValue().isPresent()
                    ? new StoreChange.Put(Rows.of(row.getValue().get()))
                    : new StoreChange.Delete(row.getKey());
        });
    }
}
