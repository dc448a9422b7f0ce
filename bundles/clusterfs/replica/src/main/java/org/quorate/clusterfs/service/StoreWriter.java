package org.quorate.clusterfs.service;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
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
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreChange;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.TreeStore;
import org.quorate.threads.Supervised;

/**
 * The store thread: commits all that waits in one transaction, then answers who waited for it. While it commits, the
 * next batch collects. Of an entry that changed several times in a batch only the last state is written.
 *
 * <p>Who waits for a change hears of it when it is forced to the disk. A change that nobody waits for here was made
 * elsewhere, where it is on disk before it is acknowledged, or is an empty file. It waits a few milliseconds for others, as an empty
 * file does for its first content, then it is committed, and forced a moment later, so that a busy cluster forces one disk a change,
 * not all. A commit has all that came before it: the node with the highest version has everything that was acknowledged.
 *
 * <p>A batch that fails is kept and retried, together with later changes, until the store accepts it. Damage is not a failure:
 * the tree in memory is intact, so wrong rows are written again ({@link Scrub}), and a store that cannot be read is replaced.
 */
final class StoreWriter {
    /** Most bytes that wait for the store; beyond it the delivery thread waits, and so the group. */
    private static final long MAX_WAITING_BYTES = 64L << 20;

    /** How long changes of others may wait in memory, and how many bytes of them. */
    private static final long MAX_IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long MAX_IDLE_BYTES = 1 << 20;

    /** How long a commit may be unforced. */
    private static final long MAX_UNFORCED_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The pause before a retry doubles from the minimum to the maximum. */
    private static final long MIN_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long MAX_RETRY_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final System.Logger LOG = System.getLogger(StoreWriter.class.getName());

    private final TreeStore store;
    private final LongConsumer forced;
    private final Consumer<String> failed;
    private final Runnable recovered;
    private final Thread thread;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition work = lock.newCondition();
    private final Condition room = lock.newCondition();

    /** Batches that end with a barrier, oldest first. They precede {@link #waiting}. */
    private final ArrayDeque<Batch> sealed = new ArrayDeque<>();

    private Batch waiting = new Batch();

    /** The thread looks by itself in a moment: what nobody waits for need not wake it. */
    private boolean attentive;

    private boolean closing;
    private boolean broken;
    private @Nullable StoreException damage;

    /** When the running commit began; null between commits. */
    private volatile @Nullable Long busySince;

    // ---- of the thread

    private final Scrub scrub;
    private Tree stored;
    private boolean unforced;
    private long unforcedSince;
    private long retryNanos;

    /** Damage that is still to be repaired. */
    private @Nullable StoreException unrepaired;

    /** A write to another file that must be ordered with the commits. */
    interface Barrier {
        void run() throws IOException;
    }

    private static final class Batch {
        final Map<Long, Optional<Entry>> rows = new LinkedHashMap<>();
        final List<Request> requests = new ArrayList<>();

        /** With all changes of the batch. */
        @Nullable
        Tree tree;

        /** Runs when the batch is on disk; null once it has run. */
        @Nullable
        Barrier barrier;

        long bytes;

        boolean isEmpty() {
            return tree == null && requests.isEmpty() && barrier == null;
        }

        boolean isUnasked() {
            return tree != null && requests.isEmpty() && barrier == null;
        }
    }

    /**
     * For a store that has this tree.
     *
     * @param forced is told each version that a loss of power cannot take back
     * @param failed receives the cause when the store begins to fail
     * @param recovered runs when a failed store has all changes on disk again
     */
    StoreWriter(TreeStore store, Tree stored, LongConsumer forced, Consumer<String> failed, Runnable recovered) {
        this.recovered = recovered;
        this.store = store;
        this.forced = forced;
        this.stored = stored;
        this.scrub = new Scrub(store, System.nanoTime());
        this.failed = failed;
        this.thread =
                Thread.ofPlatform().name("quorate-clusterfs-store").daemon().unstarted(Supervised.vital(this::run));
    }

    void start() {
        thread.start();
    }

    /** A tree to be stored, by what is new and gone in it. */
    void write(Tree tree, List<Entry> put, List<Entry> removed) {
        lock.lock();
        try {
            for (var entry : removed) {
                waiting.rows.put(entry.inode(), Optional.empty());
            }
            for (var entry : put) {
                waiting.rows.put(entry.inode(), Optional.of(entry));
                waiting.bytes += entry.size();
            }
            boolean first = waiting.tree == null;
            waiting.tree = tree;
            if (first && !attentive || waiting.bytes > MAX_IDLE_BYTES) {
                work.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Runs a barrier after all earlier changes are on disk and before any later one is committed. If it fails, the store has failed. */
    void between(Barrier barrier) {
        lock.lock();
        try {
            waiting.barrier = barrier;
            sealed.add(waiting);
            waiting = new Batch();
            work.signal();
            room.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** A tree for a store that is damaged. */
    void replace(Tree tree, StoreException why) {
        lock.lock();
        try {
            waiting.tree = tree;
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

    /** A request to be answered when all that was written before is committed; refused if this is closed. */
    void answer(Request request) {
        lock.lock();
        try {
            if (!closing) {
                waiting.requests.add(request);
                work.signal();
                return;
            }
        } finally {
            lock.unlock();
        }
        request.refuse(Errno.EBUSY, "the service ends");
    }

    /** Returns how long the running commit has taken so far; zero between commits. */
    Duration busyFor() {
        var since = busySince;
        return since == null ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - since);
    }

    /** Whether {@link #awaitRoom} would not wait. */
    boolean hasRoom() {
        lock.lock();
        try {
            return waiting.bytes <= MAX_WAITING_BYTES;
        } finally {
            lock.unlock();
        }
    }

    /** Waits while too much waits. */
    void awaitRoom() {
        lock.lock();
        try {
            while (waiting.bytes > MAX_WAITING_BYTES && !broken && !closing) {
                room.awaitUninterruptibly();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Commits what waits and ends the thread. */
    void close() {
        lock.lock();
        try {
            closing = true;
            work.signal();
            room.signalAll();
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
        for (var batch = next(); !batch.isEmpty() || unforced || !closing(); batch = next()) {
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
    private boolean retry(Batch failing) {
        retryNanos = MIN_RETRY_NANOS;
        while (true) {
            pause();
            boolean last = closing();
            refuseWaiting();
            if (last) {
                return false;
            }
            try {
                catchUp(failing);
            } catch (StoreException | IOException | RuntimeException e) {
                LOG.log(Level.DEBUG, "clusterfs: the store still fails: {0}", e.getMessage());
                retryNanos = Math.min(2 * retryNanos, MAX_RETRY_NANOS);
                continue;
            }
            setBroken(false);
            recovered.run();
            return true;
        }
    }

    /** Later changes join the failed batch, but never across a barrier. */
    private void catchUp(Batch failing) throws StoreException, IOException {
        boolean more;
        do {
            if (failing.barrier == null) {
                var later = take();
                later.requests.forEach(request -> request.refuse(Errno.EIO));
                failing.rows.putAll(later.rows);
                failing.barrier = later.barrier;
                stored = later.tree == null ? stored : later.tree;
            }
            more = failing.barrier != null;
            failing.tree = stored;
            store(failing, true);
            pass(failing);
            failing.rows.clear();
        } while (more);
    }

    private static void pass(Batch batch) throws IOException {
        if (batch.barrier != null) {
            batch.barrier.run();
            batch.barrier = null;
        }
    }

    private void refuseWaiting() {
        var requests = new ArrayList<Request>();
        lock.lock();
        try {
            sealed.forEach(batch -> requests.addAll(batch.requests));
            requests.addAll(waiting.requests);
        } finally {
            lock.unlock();
        }
        requests.forEach(request -> request.refuse(Errno.EIO));
    }

    private void pause() {
        lock.lock();
        try {
            for (long left = retryNanos; left > 0 && !closing; ) {
                left = work.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            throw new AssertionError("nobody interrupts the store thread", e);
        } finally {
            lock.unlock();
        }
    }

    private Batch take() {
        lock.lock();
        try {
            if (!sealed.isEmpty()) {
                return sealed.remove();
            }
            var batch = waiting;
            waiting = new Batch();
            room.signalAll();
            return batch;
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

    /** All that waits. It is empty when it is time for something else, and at the end. */
    private Batch next() {
        lock.lock();
        try {
            awaitRequest(); // who made one change makes the next one soon
            if (waiting.isEmpty() && awaitWork()) {
                awaitRequest();
            }
            return take();
        } catch (InterruptedException e) {
            throw new AssertionError("nobody interrupts the store thread", e);
        } finally {
            lock.unlock();
        }
    }

    /** Answers whether there is any; else it is time for something else. */
    private boolean awaitWork() throws InterruptedException {
        while (waiting.isEmpty() && sealed.isEmpty() && !closing && damage == null) {
            long scrubbed = scrub.dueNanos() - System.nanoTime();
            if (work.awaitNanos(unforced ? Math.min(untilForced(), scrubbed) : scrubbed) <= 0) {
                return false;
            }
        }
        return true;
    }

    private long untilForced() {
        return unforcedSince + MAX_UNFORCED_NANOS - System.nanoTime();
    }

    /** Until somebody waits for the commit, or nothing else can wait for company any longer. */
    private void awaitRequest() throws InterruptedException {
        attentive = true;
        long left = MAX_IDLE_NANOS;
        while (left > 0
                && !closing
                && damage == null
                && sealed.isEmpty()
                && waiting.requests.isEmpty()
                && waiting.bytes <= MAX_IDLE_BYTES) {
            left = work.awaitNanos(left);
        }
        attentive = false;
    }

    private void commit(Batch batch) {
        boolean force = !batch.isUnasked() || unforced && untilForced() <= 0;
        if (batch.tree != null) {
            stored = batch.tree;
        }
        busySince = System.nanoTime();
        try {
            store(batch, force);
            pass(batch);
        } catch (StoreException | IOException | RuntimeException e) {
            fail(Objects.toString(e.getMessage(), e.toString()));
        } finally {
            busySince = null;
        }
        for (var request : batch.requests) {
            if (broken) {
                request.refuse(Errno.EIO);
            } else {
                request.confirm();
            }
        }
    }

    private void store(Batch batch, boolean force) throws StoreException {
        var found = unrepaired != null ? unrepaired : takeDamage();
        if (found == null && batch.tree == null && !(unforced && force)) {
            return;
        }
        try {
            if (found != null) {
                throw found;
            }
            store.commit(changes(batch), force ? Durability.POWER : Durability.PROCESS);
            unforcedSince = unforced ? unforcedSince : System.nanoTime();
            unforced = !force;
            if (force) {
                forced.accept(stored.version());
            }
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
            LOG.log(Level.WARNING, "clusterfs: {0}. The tree in memory is whole and takes its place", e.getMessage());
        }
        unrepaired = e;
        store.replace(Rows.all(stored));
        unrepaired = null;
        unforced = false;
        forced.accept(stored.version());
        takeDamage(); // what was found in the one before
    }

    private void scrub() {
        if (scrub.isBeginning()) {
            Thread.ofPlatform().name("quorate-clusterfs-examine").daemon().start(Supervised.logged(this::examine));
        }
        try {
            var changes = scrub.next(stored, System.nanoTime());
            if (!changes.isEmpty()) {
                LOG.log(
                        Level.WARNING,
                        "clusterfs: {0}: rows were not as written, and are written again: {1}",
                        store,
                        changes.size());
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

    /** Beside the store thread, as it may take long. */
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
        unforced = false;
        setBroken(true);
        failed.accept(message);
    }

    private void setBroken(boolean value) {
        lock.lock();
        try {
            broken = value;
            room.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private List<StoreChange> changes(Batch batch) {
        var version = new StoreChange.Put(Rows.version(stored));
        var rows = new ArrayList<Map.Entry<Long, Optional<Entry>>>(batch.rows.entrySet());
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
