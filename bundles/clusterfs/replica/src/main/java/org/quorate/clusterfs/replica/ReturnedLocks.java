package org.quorate.clusterfs.replica;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Operation;

/** Releases this node's locks again when they return with another copy. Without that, such a lock would block others until it expires. */
final class ReturnedLocks {
    private static final long RETRY_NANOS = 1_000_000_000L;

    private final ReplicaState state;
    private final List<Entry> locks = new ArrayList<>();
    private long dueNanos;

    ReturnedLocks(ReplicaState state) {
        this.state = state;
    }

    /**
     * Finds the locks that this node has created in the adopted copy, and that its own copy lacks. Safe: a caller holds a lock only after
     * this node has stored it, so the lock was either released or never granted.
     *
     * @param forgotten the version up to which this node has lost changes with its database, and locks that may still be held
     */
    void adopting(List<Entry> put, long forgotten, Effects effects) {
        for (var entry : put) {
            if (entry.isDirectory()
                    && Paths.isLock(entry.path())
                    && entry.writer() == state.self.nodeId()
                    && entry.inode() > forgotten
                    && !isHeld(entry.path())) {
                locks.add(entry);
                dueNanos = effects.now().nanos();
            }
        }
    }

    /** Callers of the mount know a lock only by its path, so one that has acquired it again would lose it. */
    private boolean isHeld(String path) {
        var entry = state.tree.find(path);
        return entry != null && entry.writer() == state.self.nodeId();
    }

    private static boolean isIn(Tree tree, Entry lock) {
        var entry = tree.find(lock.path());
        return entry != null && entry.inode() == lock.inode() && entry.writer() == lock.writer();
    }

    /** Sends the releases that are due. No timer is needed, because a caller that waits for a lock keeps causing events. */
    void release(Effects effects) {
        if (locks.isEmpty() || !state.isWritable() || effects.now().nanos() - dueNanos < 0) {
            return;
        }
        dueNanos = effects.now().nanos() + RETRY_NANOS;
        locks.removeIf(lock -> !isIn(state.tree, lock));
        for (var lock : locks) {
            var checksum = Objects.requireNonNull(state.tree.find(lock.path())).checksum();
            effects.add(new ReplicaEffect.Submit(new Operation.Make(new Change.Unlock(checksum, lock.path()))));
        }
    }
}
