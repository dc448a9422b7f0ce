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

    /**
     * Replaces the content of a file with the result of an edit, if the content is still the one that was edited. Creates the file and its
     * parent directories if necessary. Blocks until the write is acknowledged.
     *
     * <p>The method takes the file's {@linkplain #lock lock}, waiting up to 10 seconds, then {@linkplain #sync syncs}, reads and calls the
     * edit. Before it writes, it syncs and reads again. If the content has changed, it repeats the edit, for at most 8 attempts. A missing file
     * counts as empty.
     *
     * <ul>
     *   <li>Updates of one path are serialized across the cluster, with each other and with every writer that holds the same lock. The only
     *       exception is a process that pauses between its last check and the write until the lock has expired (120 seconds).
     *   <li>A plain writer ({@link #put}, an editor on the mount) does not take the lock. Its change is passed to the edit if it was
     *       acknowledged before the last sync began. A later change that is ordered before the write <em>is overwritten</em>: the comparison and
     *       the write are not one atomic step.
     *   <li>Readers see the old or the new content, never a mixture.
     * </ul>
     *
     * <p>The lock is {@code file-PATH}, with {@code _} for each character other than ASCII letters, digits and {@code -}. As in release 0.1.0,
     * files below {@code ha} share {@code domain-ha}, {@code priv/shadow.cfg} and {@code priv/token.cfg} use {@code file-user_cfg},
     * {@code priv/authorized_keys} uses {@code file-authorized_keys} and {@code priv/join-tokens} uses {@code file-join_tokens}. The cluster's keys
     * and certificates have other locks and must not be changed with this method. Locks are not reentrant: the caller must not hold this one.
     *
     * @return whether the file was written; false if the edit returned the same content
     * @throws E if the edit rejects the update; the file is unchanged
     * @throws TreeException with {@link TreeError#EBUSY} if the lock is not free in time or was lost, or if all attempts met a conflict; otherwise
     *     as for {@link #put}
     */
    default <E extends Exception> boolean update(String path, FileEdit<E> edit)
            throws E, TreeException, InterruptedException {
        return FileUpdate.run(this, path, edit);
    }

    /**
     * Runs a callback whenever the entry at a path, or an entry below it, may have changed on any node. The path need not exist: creating,
     * deleting or renaming the entry or a parent directory also counts. Symbolic links are not followed, and generated files such as {@code
     * .members} are not reported.
     *
     * <p>The callback runs after the change is visible to reads on this node. It can run more than once for a change, or without one, for example
     * when quorum changes. It runs on an internal thread and <em>must not block</em>; hand the work to another thread. To miss no change, first
     * watch and then read.
     *
     * @param path the empty path watches the whole file system
     * @return the subscription, which the caller must close
     * @throws IllegalArgumentException if the path has a leading, trailing or repeated slash
     * @throws UnsupportedOperationException only from an implementation that was written for release 0.1.0
     */
    default TreeWatch watch(String path, Runnable onChange) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement watch");
    }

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
