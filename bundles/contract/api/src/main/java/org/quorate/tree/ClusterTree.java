package org.quorate.tree;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The tree of this node.
 *
 * <p>Futures complete on an internal thread: with the tree version after the change, or exceptionally with a {@link
 * TreeException}. They always complete, within a bounded time; what depends on them must not block. Who can promise more, hears of it sooner
 * ({@link Prompt}).
 */
@ProviderType
public interface ClusterTree {
    /** Largest file, in bytes. */
    int maxFileBytes();

    /** The entry at a path. */
    TreeEntry entry(String path) throws TreeException;

    /** The entry with that inode, if it still exists. */
    Optional<TreeEntry> entry(long inode);

    /** The child of a directory, if there is one. */
    Optional<TreeEntry> child(long parentInode, String name);

    /** The path of an entry, if it still exists. */
    Optional<String> path(long inode);

    /** Returns the id of the node that last changed or renamed an entry; empty if the entry does not exist or is not replicated. */
    default OptionalInt writer(long inode) {
        return OptionalInt.empty();
    }

    /** The children of a directory, ordered by name. */
    List<TreeEntry> list(long inode) throws TreeException;

    /** Returns a copy of the whole content of a file, or of the target of a link. */
    byte[] content(long inode) throws TreeException;

    /** The whole content of the file, or the target of the link, at a path: of one moment, even while it is replaced. */
    default byte[] content(String path) throws TreeException {
        return content(entry(path).inode());
    }

    /**
     * Returns a number that changes when the file is written or truncated, even if the bytes stay the same. Unlike the entry's version,
     * it normally survives {@link #touch} and {@link #rename}. It is a hash that is valid on this node only: to rule out a collision,
     * compare the content as well.
     *
     * @throws TreeException if there is no such file
     */
    default long contentStamp(long inode) throws TreeException {
        return entry(inode)
                .orElseThrow(() -> new TreeException(TreeError.ENOENT, "inode " + inode + ": no such entry"))
                .version();
    }

    /**
     * Waits for a change.
     *
     * @throws TreeException if it failed; {@link TreeException#mayHaveBeenApplied} tells a refusal from an unknown outcome
     */
    static void await(CompletableFuture<?> change) throws TreeException, InterruptedException {
        try {
            change.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof TreeException refused
                    ? refused
                    : TreeException.outcomeUnknown(TreeError.EIO, "the tree: " + e.getCause());
        }
    }

    /** Whether this node knows it. */
    default boolean has(String path) {
        try {
            entry(path);
            return true;
        } catch (TreeException e) {
            return false;
        }
    }

    /** Makes a folder and those above it, as far as they are missing, and waits for them. */
    default void makeFolders(String path) throws TreeException, InterruptedException {
        int slash = path.lastIndexOf('/');
        if (slash > 0) {
            makeFolders(path.substring(0, slash));
        }
        if (!has(path)) {
            try {
                await(mkdir(path));
            } catch (TreeException e) {
                if (e.error() != TreeError.EEXIST) {
                    throw e;
                }
            }
        }
    }

    /** Makes an empty file. */
    CompletableFuture<Long> create(String path);

    /** Makes a directory. */
    CompletableFuture<Long> mkdir(String path);

    /** Writes at an offset; a gap before it is filled with zeros. */
    CompletableFuture<Long> write(String path, long offset, byte[] data);

    /** Cuts or extends with zeros. */
    CompletableFuture<Long> truncate(String path, long length);

    /** Replaces the whole content in one change, or makes the file with it: readers see the old or the new, nothing else. */
    CompletableFuture<Long> put(String path, byte[] content);

    /** Renames, replacing a file or an empty directory at the target. */
    CompletableFuture<Long> rename(String from, String to);

    /** Removes a file or an empty directory. */
    CompletableFuture<Long> delete(String path);

    /** Sets the time of the last change, in seconds. */
    CompletableFuture<Long> touch(String path, int mtimeSeconds);

    /**
     * Changes nothing. When it completes, reads of this node see every change that was answered on any node before the call.
     * It is refused where a change would be, without quorum for instance.
     */
    CompletableFuture<Long> sync();

    /**
     * Waits until a lock of the cluster is free, and takes it.
     *
     * @param name of its folder, the same for all who exclude each other
     * @throws InterruptedException if the thread is interrupted; the lock is then not left behind
     * @throws TreeException if it is not free in time ({@link TreeError#EBUSY}), or nothing can be changed
     */
    ClusterLock lock(String name, Duration patience) throws TreeException, InterruptedException;

    /** The locks there are, by name. */
    List<TreeLock> locks();

    /** State of the replica; answers at once in every state. */
    TreeStatus status();

    /**
     * Returns the current problems of this node and of the other ring members, ordered by node id. Does not block. A
     * problem of another node appears within about a second.
     */
    default List<TreeProblem> problems() {
        return List.of();
    }
}
