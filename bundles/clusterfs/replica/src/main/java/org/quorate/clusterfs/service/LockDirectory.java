package org.quorate.clusterfs.service;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.replica.LockAge;
import org.quorate.clusterfs.tree.Applied;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterLock;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/**
 * One acquisition of a lock: the directory that this caller created, identified by its inode.
 *
 * <p>Release and refresh are conditional messages of pmxcfs's protocol, which every member decides at delivery. A release carries the
 * checksum of the directory, which covers the inode. A refresh sets the directory's original time again: members accept it only from the
 * node that created the directory, and refuse it for a directory with a later time.
 */
final class LockDirectory implements ClusterLock {
    private static final String PARENT = "priv/lock";
    private static final long PAUSE_MILLIS = 200;
    private static final int CLOSE_SECONDS = 2;

    /** Sends on a thread of its own, because the caller's thread may be interrupted and must not wait for room. */
    private static final Executor SENDER =
            task -> Thread.ofVirtual().name("quorate-clusterfs-lock").start(task);

    /** What a lock needs from the replica. */
    interface Replica {
        /** Returns the entry at the path as this node sees it, or null. */
        @Nullable
        Entry find(String path);

        /** Creates a directory. The receiver gets the result at delivery, even after the future has timed out. */
        CompletableFuture<Long> mkdir(String path, Consumer<Applied> onDelivery);

        CompletableFuture<Long> send(String what, Change change);

        boolean isQuorate();

        /** Returns whether the service has ended. */
        boolean isClosed();

        /** Returns the time of a monotonic clock, in nanoseconds. */
        long nanos();
    }

    private final Replica replica;
    private final Entry created;

    /** When the last acknowledged message was sent. No member's timer for this lock began earlier. */
    private volatile long renewedNanos;

    private volatile boolean closed;

    /** The running refresh or release; each waits for the one before. Guarded by this. */
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    private LockDirectory(Replica replica, Entry created, long sentNanos) {
        this.replica = replica;
        this.created = created;
        this.renewedNanos = sentNanos;
    }

    static LockDirectory take(ClusterTree tree, Replica replica, String name, Duration timeout)
            throws TreeException, InterruptedException {
        tree.makeFolders(PARENT);
        var path = PARENT + "/" + name;
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            var lock = tryTake(replica, path);
            if (lock != null) {
                return lock;
            }
            tree.touch(path, 0); // asks for its removal if it has expired
            if (System.nanoTime() - deadline > 0) {
                throw new TreeException(TreeError.EBUSY, "the lock " + path + " is held by another caller; try again");
            }
            Thread.sleep(PAUSE_MILLIS);
        }
    }

    /** Returns null if the lock is taken. */
    private static @Nullable LockDirectory tryTake(Replica replica, String path)
            throws TreeException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        long sent = replica.nanos();
        var acquired = new CompletableFuture<LockDirectory>();
        try {
            ClusterTree.await(replica.mkdir(path, applied -> {
                if (applied.error() == null) {
                    acquired.complete(new LockDirectory(replica, applied.put().getFirst(), sent));
                }
            }));
            return acquired.join();
        } catch (TreeException | InterruptedException e) {
            if (e instanceof TreeException refused && refused.error() == TreeError.EEXIST) {
                return null;
            }
            var _ = acquired.thenAccept(LockDirectory::beginRelease); // the directory may exist, or appear later
            throw e;
        }
    }

    @Override
    public long fencingToken() {
        return created.inode();
    }

    @Override
    public boolean isHeld() {
        return !closed
                && !replica.isClosed()
                && replica.isQuorate()
                && current() != null
                && !new LockAge(created, replica.nanos() - renewedNanos).isExpired();
    }

    /** Returns the present state of this acquisition's directory, or null if it is gone. */
    private @Nullable Entry current() {
        var entry = replica.find(created.path());
        return entry != null && entry.inode() == created.inode() && entry.writer() == created.writer() ? entry : null;
    }

    @Override
    public synchronized void refresh() {
        if (!closed && last.isDone()) {
            last = last.thenRunAsync(Supervised.logged(this::sendRefresh), SENDER);
        }
    }

    private void sendRefresh() {
        var entry = current();
        if (entry == null) {
            return;
        }
        long sent = replica.nanos();
        if (failureOf("refresh ", new Change.SetTime(entry.path(), entry.mtimeSeconds())) == null) {
            renewedNanos = sent;
        }
    }

    @Override
    public void close() {
        awaitRelease(beginRelease());
    }

    /** Waits for a bounded time, and is not interruptible. */
    static void awaitRelease(CompletableFuture<Void> release) {
        release.copy().completeOnTimeout(null, CLOSE_SECONDS, TimeUnit.SECONDS).join();
    }

    String path() {
        return created.path();
    }

    /** Returns whether the lock was closed or its directory is gone. */
    boolean isOver() {
        return closed || current() == null;
    }

    /** Closes the lock without waiting. */
    synchronized CompletableFuture<Void> beginRelease() {
        if (!closed) {
            closed = true;
            last = last.thenRunAsync(Supervised.logged(this::release), SENDER);
        }
        return last;
    }

    /** Repeats while there is no quorum, and if a late refresh has changed the checksum. */
    private void release() {
        long began = replica.nanos();
        for (var entry = current(); entry != null && !replica.isClosed(); entry = current()) {
            // A name with a slash is no lock for release 0.1.0, which would refuse the conditional message.
            var error = failureOf(
                    "release ",
                    Paths.isLock(entry.path())
                            ? new Change.Unlock(entry.checksum(), entry.path())
                            : new Change.Delete(entry.path()));
            if (error == null
                    || error == TreeError.ENOENT
                    || error == TreeError.ENOTEMPTY
                    || current() == null
                    || new LockAge(created, replica.nanos() - began).isExpired()) {
                return;
            }
            try {
                Thread.sleep(PAUSE_MILLIS);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    /** Sends a change and waits for it. Returns null if it was acknowledged. */
    private @Nullable TreeError failureOf(String action, Change change) {
        return replica.send(action + created.path(), change)
                .handle((_, failure) -> switch (failure) {
                    case null -> null;
                    case TreeException refused -> refused.error();
                    default -> TreeError.EIO;
                })
                .join();
    }
}
