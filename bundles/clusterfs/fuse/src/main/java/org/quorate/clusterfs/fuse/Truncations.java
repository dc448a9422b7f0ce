package org.quorate.clusterfs.fuse;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.fuse.OpenFile.Replacement;
import org.quorate.tree.ClusterTree;

/**
 * The truncations that opens with O_TRUNC have deferred, so that no node sees an empty file while it is overwritten.
 *
 * <p>A truncation logically happens at the open, so it must never remove what was written later. The first write, resize or close on
 * this node applies all truncations of the file at once, whichever handle it comes from. A write from another node cancels them.
 *
 * <p>Thread safe. The monitor is never held while a change is sent.
 */
final class Truncations {
    /** The truncations that one request has to apply. */
    record Claim(List<OpenFile> files) {
        private static final Claim NONE = new Claim(List.of());

        boolean isDue() {
            return !files.isEmpty();
        }
    }

    /** Open files whose replacement is not {@link Replacement#NONE}. Nearly always empty. */
    private final Set<OpenFile> pending = ConcurrentHashMap.newKeySet();
    /** By inode, completed when a close has finished truncating. The kernel orders writes and resizes of a file, but not closes. */
    private final Map<Long, CompletableFuture<Long>> closing = new ConcurrentHashMap<>();

    void opened(OpenFile file) {
        if (file.replacement() != Replacement.NONE) {
            pending.add(file);
        }
    }

    void released(OpenFile file) {
        file.release();
        pending.remove(file);
    }

    /** Returns whether this node shows the file as empty although it still has its old content. */
    boolean isEmptied(ClusterTree tree, long inode) {
        return !pending.isEmpty()
                && pending.stream().anyMatch(file -> file.entry().inode() == inode && file.isEmptied(tree));
    }

    /**
     * Takes the truncations of a file for a write or a resize.
     *
     * @param writer the handle that writes; null for a resize
     */
    Claim claim(ClusterTree tree, long inode, @Nullable OpenFile writer) {
        return pending.isEmpty() ? Claim.NONE : take(tree, inode, writer);
    }

    private synchronized Claim take(ClusterTree tree, long inode, @Nullable OpenFile writer) {
        var due = new ArrayList<OpenFile>();
        for (var file : pending) {
            if (file.entry().inode() == inode) {
                boolean retries = file == writer && file.replacement() == Replacement.AT_WRITE;
                if (retries || file.isEmptied(tree)) {
                    due.add(file);
                }
                file.replacement(Replacement.NONE);
                pending.remove(file);
            }
        }
        return new Claim(due);
    }

    /**
     * Takes the truncations of a file for a close.
     *
     * @param finished the caller completes it in any case; other changes of the file wait until then
     */
    synchronized Claim claimAtClose(ClusterTree tree, OpenFile file, CompletableFuture<Long> finished) {
        if (!file.isEmptied(tree)) {
            if (file.truncatesAtClose()) {
                file.replacement(Replacement.NONE);
                pending.remove(file);
            }
            return Claim.NONE;
        }
        long inode = file.entry().inode();
        closing.put(inode, finished); // first: a write that finds nothing pending must find this
        finished.whenComplete((_, _) -> closing.remove(inode, finished));
        return take(tree, inode, file);
    }

    /**
     * Returns the truncations of a request that failed.
     *
     * @param requester the handle that received the error; its close will not truncate
     */
    synchronized void refused(Claim claim, @Nullable OpenFile requester) {
        for (var file : claim.files()) {
            file.replacement(file == requester ? Replacement.AT_WRITE : Replacement.AT_WRITE_OR_CLOSE);
            pending.add(file);
            if (file.isReleased()) {
                pending.remove(file);
            }
        }
    }

    /** Starts a change of a file as soon as no close is truncating it. Call it after {@link #claim}. */
    CompletableFuture<Long> afterClose(long inode, Supplier<CompletableFuture<Long>> change) {
        var close = closing.isEmpty() ? null : closing.get(inode);
        return close == null ? change.get() : TreeChanges.then(close, change);
    }
}
