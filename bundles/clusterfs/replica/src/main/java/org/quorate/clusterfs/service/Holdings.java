package org.quorate.clusterfs.service;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.quorate.tree.ClusterLock;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeWatch;

/** The locks and watches that one bundle has not closed yet. Thread safe. */
final class Holdings {
    private final Set<LockDirectory> locks = new HashSet<>();
    private final Set<TreeWatch> watches = new HashSet<>();
    private boolean released;

    /**
     * Keeps a lock until it is closed.
     *
     * @throws TreeException if the bundle has stopped; the lock is released
     */
    ClusterLock keep(LockDirectory lock) throws TreeException {
        synchronized (this) {
            if (!released) {
                locks.removeIf(LockDirectory::isOver);
                locks.add(lock);
                return lock;
            }
        }
        lock.close();
        throw new TreeException(TreeError.EBUSY, "the lock was not acquired, because the calling bundle has stopped");
    }

    /** Keeps a watch until it is closed. Closes it at once if the bundle has stopped. */
    synchronized TreeWatch keep(TreeWatch watch) {
        if (released) {
            watch.close();
            return watch;
        }
        watches.add(watch);
        return () -> {
            watch.close();
            synchronized (this) {
                watches.remove(watch);
            }
        };
    }

    /** Closes all locks and watches, and returns the paths of the locks that were still open. Waits as long as one {@link ClusterLock#close}. */
    List<String> release() {
        List<LockDirectory> open;
        synchronized (this) {
            released = true;
            watches.forEach(TreeWatch::close);
            watches.clear();
            open = locks.stream().filter(lock -> !lock.isOver()).toList();
            locks.clear();
        }
        LockDirectory.awaitRelease(CompletableFuture.allOf(
                open.stream().map(LockDirectory::beginRelease).toArray(CompletableFuture<?>[]::new)));
        return open.stream().map(LockDirectory::path).sorted().toList();
    }
}
