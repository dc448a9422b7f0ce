package org.quorate.tree;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.osgi.annotation.versioning.ProviderType;

/**
 * This node's replica of the cluster file system. Thread safe.
 *
 * <p>A change returns a future that completes on an internal thread, either with the file system version after the
 * change or with a {@link TreeException}. It always completes within a bounded time. Dependent actions must not block.
 *
 * <p>When a bundle stops, the locks and watches that it has not closed are closed.
 */
@ProviderType
public interface ClusterTree {
    /** Returns the maximum size of a file, in bytes. */
    int maxFileBytes();

    /**
     * Returns the entry at a path.
     *
     * @throws TreeException if there is no such entry
     */
    TreeEntry entry(String path) throws TreeException;

    /** Returns the entry with an inode number; empty if it no longer exists. */
    Optional<TreeEntry> entry(long inode);

    /** Returns the named child of a directory; empty if there is none. */
    Optional<TreeEntry> child(long parentInode, String name);

    /** Returns the path of an entry; empty if it no longer exists. */
    Optional<String> path(long inode);

    /** Returns the id of the node that last changed or renamed an entry; empty if the entry does not exist or is not replicated. */
    default OptionalInt writer(long inode) {
        return OptionalInt.empty();
    }

    /** Returns the children of a directory, ordered by name. */
    List<TreeEntry> list(long inode) throws TreeException;

    /** Returns a copy of the whole content of a file, or of the target of a link. */
    byte[] content(long inode) throws TreeException;

    /**
     * Returns the content of the file, or the target of the link, at a path. The result is consistent even while the
     * file is being replaced.
     */
    default byte[] content(String path) throws TreeException {
        return content(entry(path).inode());
    }

    /** Returns the {@linkplain #content(String) content} at a path, or no bytes if there is no such entry. */
    default byte[] contentOrEmpty(String path) throws TreeException {
        try {
            return content(path);
        } catch (TreeException e) {
            if (e.error() != TreeError.ENOENT) {
                throw e;
            }
            return new byte[0];
        }
    }

    /**
     * Returns a number that changes when the file is written or truncated, even if the bytes stay the same. Unlike the entry's version,
     * it normally survives {@link #touch} and {@link #rename}. It is a hash that is valid on this node only, and it also changes when the file
     * system is loaded again or merged. To detect a change of the bytes, compare the content.
     *
     * @throws TreeException if there is no such file
     */
    default long contentStamp(long inode) throws TreeException {
        return entry(inode)
                .orElseThrow(() -> new TreeException(TreeError.ENOENT, "inode " + inode + ": no such entry"))
                .version();
    }

    /**
     * Blocks until a change has completed.
     *
     * @throws TreeException if it failed; {@link TreeException#mayHaveBeenApplied} distinguishes a refusal from an
     *     unknown outcome
     */
    static void await(CompletableFuture<?> change) throws TreeException, InterruptedException {
        try {
            change.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof TreeException refused
                    ? refused
                    : TreeException.outcomeUnknown(TreeError.EIO, "cluster file system: " + e.getCause());
        }
    }

    /** Returns whether the path exists in this node's replica. */
    default boolean has(String path) {
        try {
            entry(path);
            return true;
        } catch (TreeException e) {
            return false;
        }
    }

    /** Creates a directory and any missing parents, and blocks until they exist. */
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

    /**
     * Returns all replicated files as they are now, including every change that any other read on this node has seen. Use it to read several
     * files consistently, or to parse a file only after it has changed. A node's implementation takes constant time and does not block. The
     * default copies all files, and is not atomic.
     */
    default TreeSnapshot snapshot() {
        return CopiedSnapshot.of(this);
    }

    /** Creates an empty file. */
    CompletableFuture<Long> create(String path);

    /** Creates a directory. */
    CompletableFuture<Long> mkdir(String path);

    /** Writes at a byte offset. A gap before the offset is filled with zeros. */
    CompletableFuture<Long> write(String path, long offset, byte[] data);

    /** Sets the length of a file in bytes, by truncating it or extending it with zeros. */
    CompletableFuture<Long> truncate(String path, long length);

    /**
     * Replaces the content of a file atomically, or creates the file. Readers see either the old or the new content.
     */
    CompletableFuture<Long> put(String path, byte[] content);

    /** Renames an entry, replacing a file or an empty directory at the target. */
    CompletableFuture<Long> rename(String from, String to);

    /** Removes a file or an empty directory. */
    CompletableFuture<Long> delete(String path);

    /** Sets the modification time, in seconds since the epoch. */
    CompletableFuture<Long> touch(String path, int mtimeSeconds);

    /**
     * Catches up with the cluster without changing anything. When the future completes, reads on this node see every
     * change that was acknowledged on any node before the call. Fails whenever a change would fail, for example without
     * quorum.
     */
    CompletableFuture<Long> sync();

    /**
     * Waits until a file is stored as it is now. Only an empty file and a file with a temporary name, {@code NAME.tmp.DIGITS}, need this:
     * their changes are acknowledged before they are stored. A {@link #rename} stores them too. For a directory, waits for the files in it.
     *
     * <p>If a crash or partition has lost content of a temporary file, both calls fail with {@link TreeError#EIO} until the file is
     * written again. The rename also removes it.
     */
    default CompletableFuture<Long> fsync(String path) {
        return sync();
    }

    /**
     * Acquires a cluster-wide lock, waiting until it is free. Locks are not reentrant.
     *
     * @param name the lock's directory below {@code priv/lock}; callers with the same name exclude each other
     * @param timeout the maximum time to wait
     * @throws InterruptedException if the thread is interrupted; the lock is not left behind
     * @throws TreeException with {@link TreeError#EBUSY} if the timeout expires, or if the file system is not writable
     */
    ClusterLock lock(String name, Duration timeout) throws TreeException, InterruptedException;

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
     * files below {@code ha} share {@code domain-ha}, {@code priv/shadow.cfg} and {@code priv/token.cfg} use {@code file-user_cfg} (as does {@code priv/tfa.cfg}),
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

    /** Returns the existing locks, ordered by name. */
    List<TreeLock> locks();

    /** Returns the state of the replica. Never blocks. */
    TreeStatus status();

    /**
     * Returns the current problems of this node and of the other ring members, ordered by node id. Does not block. A
     * problem of another node appears within about a second.
     */
    default List<TreeProblem> problems() {
        return List.of();
    }

    /**
     * Describes for an operator where a change is when this node acknowledges it, such as {@code stored by a majority}. Returns an empty
     * text while the replica is not synchronized. Does not block.
     */
    default String acknowledgementRule() {
        return "";
    }

    /**
     * Returns the configured nodes that have no replica in this partition or are still merging, ordered by node id. Call it after {@link #sync}: while the
     * replica is not synchronized, every other node is listed as possibly ahead.
     */
    default List<AbsentNode> absentNodes() {
        return List.of();
    }

    /**
     * Returns whether this node has changed a path in a copy that was replaced, and has not finished merging that copy. The path may then
     * change again, as soon as the node is quorate. Does not block.
     *
     * @param path relative to the root, without a leading slash
     */
    default boolean isReplayPending(String path) {
        return false;
    }
}
