package org.quorate.clusterfs.fuse;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.quorate.clusterfs.fuse.OpenFile.Replacement;
import org.quorate.clusterfs.fuse.protocol.Errno;
import org.quorate.clusterfs.fuse.protocol.Request;
import org.quorate.clusterfs.fuse.protocol.Response;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.Prompt;
import org.quorate.tree.TemporaryPaths;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeEntry.Kind;
import org.quorate.tree.TreeException;

/** Requests that open files and change their content. Thread safe; nothing here waits. */
@SuppressWarnings("deprecation") // scheduling hints are deprecated for plugins only
final class FileChanges {
    private static final int O_ACCMODE = 03;
    private static final int O_TRUNC = 01000;
    private static final int O_APPEND = 02000;

    /** Also part of O_SYNC. */
    private static final int O_DSYNC = 010000;

    /** Missing from all files while the partition is not quorate, also for root. */
    private static final int OWNER_WRITES = 0200;

    private static final byte[] NOTHING = new byte[0];

    private final Handles handles;
    private final Truncations truncations;
    private final RemovedNodes removed;
    private final OwnChanges own;

    FileChanges(Handles handles, RemovedNodes removed, OwnChanges own) {
        this.removed = removed;
        this.handles = handles;
        this.truncations = handles.truncations();
        this.own = own;
    }

    Response open(ClusterTree tree, Request.Open open) {
        // A reader gets the successor of a replaced file, because the kernel repeats an open only once.
        boolean reads = (open.flags() & (O_ACCMODE | O_TRUNC)) == 0;
        while (true) {
            var entry = reads ? removed.current(tree, open.node()) : tree.entry(NodeView.inode(open.node()));
            if (entry.isEmpty()) {
                return removed.error(tree, open.node());
            }
            var answer = open(tree, entry.get(), open.flags());
            if (!(answer instanceof Response.Failed)
                    || tree.entry(entry.get().inode()).isPresent()) {
                return answer;
            }
        }
    }

    Response open(ClusterTree tree, TreeEntry entry, int flags) {
        if (entry.kind() == Kind.DIRECTORY) {
            return new Response.Failed(Errno.EISDIR);
        }
        boolean truncates = (flags & O_TRUNC) != 0;
        boolean writes = (flags & O_ACCMODE) != 0 || truncates;
        if (writes && (entry.mode() & OWNER_WRITES) == 0) {
            return new Response.Failed(Errno.EACCES);
        }
        try {
            if (truncates && (entry.size() > 0 || TemporaryPaths.contains(entry.name())) && entry.inode() >= 0) {
                long stamp = tree.contentStamp(entry.inode());
                return opened(new OpenFile(entry, tree.content(entry.inode()), Replacement.AT_WRITE_OR_CLOSE, stamp));
            }
            return opened(new OpenFile(entry, tree.content(entry.inode())));
        } catch (TreeException gone) {
            return new Response.Failed(Errno.ESTALE);
        }
    }

    /** A file that was just made. */
    Response.Opened opened(TreeEntry entry) {
        return opened(new OpenFile(entry, NOTHING));
    }

    /** Closing matters only if it has to empty the file. */
    private Response.Opened opened(OpenFile file) {
        int flags = Response.Opened.DIRECT_IO | (file.truncatesAtClose() ? 0 : Response.Opened.NO_FLUSH);
        return new Response.Opened(handles.add(file), flags);
    }

    /** One change of the cluster, whose error is that of {@code write(2)}. */
    CompletableFuture<Response> write(ClusterTree tree, Request.Write write) {
        var file = handles.file(write.handle());
        if (file == null) {
            return TreeChanges.failed(Errno.EBADF);
        }
        var response = write(tree, write, file);
        return (write.flags() & O_DSYNC) == 0
                ? response
                : response.thenCompose(written ->
                        written instanceof Response.Failed ? TreeChanges.now(written) : fsync(tree, file, written));
    }

    /** Returns the answer once the file is stored. If it is gone, its former path tells whether it was deleted or lost. */
    static CompletableFuture<Response> fsync(ClusterTree tree, OpenFile file, Response answer) {
        var entry = file.entry();
        var path =
                tree.path(entry.inode()).or(() -> TreeChanges.path(tree, NodeView.node(entry.parent()), entry.name()));
        return fsync(tree, path, answer);
    }

    static CompletableFuture<Response> fsync(ClusterTree tree, Optional<String> path, Response answer) {
        return path.map(known -> TreeChanges.after(Prompt.promise(() -> tree.fsync(known)), () -> answer))
                .orElseGet(() -> TreeChanges.now(answer));
    }

    private CompletableFuture<Response> write(ClusterTree tree, Request.Write write, OpenFile file) {
        long inode = NodeView.inode(write.node());
        var path = tree.path(inode);
        if (path.isEmpty()) {
            return TreeChanges.failed(Errno.ENOENT);
        }
        byte[] data = write.data();
        var written = new Response.Written(data.length);
        var claim = truncations.claim(tree, inode, file);
        // Offsets are checked before anything is allocated.
        long offset = !isAppend(write) ? write.offset() : claim.isDue() ? 0 : size(tree, inode);
        if (offset < 0 || offset > tree.maxFileBytes() - data.length) {
            truncations.refused(claim, file);
            return TreeChanges.failed(Errno.EFBIG);
        }
        if (claim.isDue()) {
            var replaced = afterClose(inode, () -> replace(tree, path.get(), inode, shifted(data, (int) offset)));
            return orRefused(claim, file, replaced, written);
        }
        var change = afterClose(
                inode, () -> write(tree, path.get(), inode, isAppend(write) ? size(tree, inode) : offset, data));
        return TreeChanges.after(change, () -> written);
    }

    /** See {@link Truncations#afterClose}. */
    CompletableFuture<Long> afterClose(long inode, Supplier<CompletableFuture<Long>> change) {
        return truncations.afterClose(inode, change);
    }

    /** The kernel appends at the size it remembers; the tree knows what other nodes appended since. */
    private static boolean isAppend(Request.Write write) {
        return (write.flags() & O_APPEND) != 0;
    }

    private static long size(ClusterTree tree, long inode) {
        return tree.entry(inode).map(TreeEntry::size).orElse(0);
    }

    private static byte[] shifted(byte[] data, int offset) {
        if (offset == 0) {
            return data;
        }
        byte[] content = new byte[offset + data.length];
        System.arraycopy(data, 0, content, offset, data.length);
        return content;
    }

    /** The file knows of an error before its caller does, also of one that {@link Replies} gives who cannot wait any longer. */
    private CompletableFuture<Response> orRefused(
            Truncations.Claim claim, OpenFile file, CompletableFuture<Long> change, Response answer) {
        var response = new CompletableFuture<Response>() {
            private final AtomicBoolean decided = new AtomicBoolean();

            @Override
            public boolean complete(Response outcome) {
                if (decided.getAndSet(true)) {
                    return false;
                }
                if (outcome instanceof Response.Failed) {
                    truncations.refused(claim, file);
                }
                return super.complete(outcome);
            }
        };
        TreeChanges.after(change, () -> answer).thenAccept(response::complete);
        return response;
    }

    /** Empties a file that was opened with O_TRUNC and not written. */
    CompletableFuture<Response> settle(ClusterTree tree, long handle) {
        var file = handles.file(handle);
        if (file == null) {
            return TreeChanges.now(Response.DONE);
        }
        var finished = new CompletableFuture<Long>();
        try {
            var claim = truncations.claimAtClose(tree, file, finished);
            var emptied = claim.isDue() ? empty(tree, file.entry()) : CompletableFuture.completedFuture(0L);
            emptied.whenComplete((_, _) -> finished.complete(0L));
            return orRefused(claim, file, emptied, Response.DONE);
        } catch (RuntimeException | Error failure) {
            finished.complete(0L);
            throw failure;
        }
    }

    /** Applies a deferred truncation. A modification time that was set after the open is set again. */
    private static CompletableFuture<Long> empty(ClusterTree tree, TreeEntry atOpen) {
        var path = tree.path(atOpen.inode());
        var now = tree.entry(atOpen.inode());
        if (path.isEmpty() || now.isEmpty()) {
            return CompletableFuture.completedFuture(0L); // removed meanwhile
        }
        var emptied = Prompt.promise(() -> tree.truncate(path.get(), 0));
        return now.get().version() == atOpen.version()
                ? emptied
                : TreeChanges.then(
                        emptied,
                        () -> Prompt.promise(
                                () -> tree.touch(path.get(), now.get().mtimeSeconds())));
    }

    /** The kernel takes size and time from the answer. */
    CompletableFuture<Long> resize(ClusterTree tree, String path, long inode, long size) {
        var claim = truncations.claim(tree, inode, null);
        if (!claim.isDue()) {
            return afterClose(inode, () -> truncate(tree, path, inode, size));
        }
        return afterClose(inode, () -> replace(tree, path, inode, new byte[(int) size]))
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        truncations.refused(claim, null);
                    }
                });
    }

    /**
     * Replaces the content of the file, which stays the same entry: handles and the kernel know it by its inode. One
     * change, unless it becomes shorter: then it is cut first, so that readers never see the end of the old behind the new.
     */
    private CompletableFuture<Long> replace(ClusterTree tree, String path, long inode, byte[] content) {
        boolean temporary =
                TemporaryPaths.contains(path); // emptied, so that an earlier loss of content no longer counts
        if (!temporary && size(tree, inode) <= content.length) {
            return write(tree, path, inode, 0, content);
        }
        var cut = truncate(tree, path, inode, temporary ? 0 : content.length);
        return content.length == 0 ? cut : TreeChanges.then(cut, () -> write(tree, path, inode, 0, content));
    }

    private CompletableFuture<Long> write(ClusterTree tree, String path, long inode, long offset, byte[] data) {
        return own.during(() -> tree.write(path, offset, data), new Cached.Node(inode));
    }

    private CompletableFuture<Long> truncate(ClusterTree tree, String path, long inode, long size) {
        return own.during(() -> tree.truncate(path, size), new Cached.Node(inode));
    }
}
