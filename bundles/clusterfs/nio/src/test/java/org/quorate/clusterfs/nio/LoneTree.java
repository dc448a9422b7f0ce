package org.quorate.clusterfs.nio;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Modes;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.tree.ClusterLock;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeEntry.Kind;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeLock;
import org.quorate.tree.TreeStatus;

/** The tree's own rules, in memory and without a cluster; a link in its root, and a quorum that can be taken away. */
final class LoneTree implements ClusterTree {
    private static final long LINK = Long.MIN_VALUE;

    final TreeEvents events = new TreeEvents();
    private final List<String> changes = new ArrayList<>();
    private final Map<String, String> links = new TreeMap<>(Map.of("local", "nodes/n1"));
    private Tree tree = Tree.empty();
    private boolean quorate = true;

    synchronized void quorate(boolean now) {
        quorate = now;
        events.allChanged();
    }

    /** What was changed since this was asked last. */
    synchronized List<String> takeChanges() {
        var taken = List.copyOf(changes);
        changes.clear();
        return taken;
    }

    private synchronized CompletableFuture<Long> apply(String what, Change... steps) {
        for (var step : steps) {
            var applied = tree.apply(step, 1, 1_700_000_000);
            var error = quorate ? applied.error() : Errno.EACCES;
            if (error != null) {
                return CompletableFuture.failedFuture(new TreeException(
                        TreeError.valueOf(error.name()), what + ": " + (quorate ? error : "no quorum")));
            }
            tree = applied.after();
            applied.removed().forEach(this::tell);
            applied.put().forEach(this::tell);
        }
        changes.add(what);
        return CompletableFuture.completedFuture(tree.version());
    }

    private void tell(Entry entry) {
        events.nameChanged(entry.parent(), entry.name());
        events.changed(entry.inode());
    }

    private TreeEntry view(Entry entry) {
        var kind = entry.isDirectory() ? Kind.DIRECTORY : Kind.FILE;
        return new TreeEntry(
                entry.inode(),
                entry.parent(),
                entry.name(),
                kind,
                entry.size(),
                entry.version(),
                entry.mtimeSeconds(),
                Modes.of(entry, quorate));
    }

    private static TreeEntry link(String name) {
        return new TreeEntry(LINK, 0, name, Kind.LINK, 0, 0, 0, 0755);
    }

    private static Entry existing(@Nullable Entry entry) throws TreeException {
        if (entry == null) {
            throw new TreeException(TreeError.ENOENT, "no such entry");
        }
        return entry;
    }

    @Override
    public int maxFileBytes() {
        return Tree.MAX_FILE_BYTES;
    }

    @Override
    public synchronized TreeEntry entry(String path) throws TreeException {
        return view(existing(tree.find(path)));
    }

    @Override
    public synchronized Optional<TreeEntry> entry(long inode) {
        return Optional.ofNullable(tree.entry(inode)).map(this::view);
    }

    @Override
    public synchronized Optional<TreeEntry> child(long parentInode, String name) {
        return parentInode == 0 && links.containsKey(name)
                ? Optional.of(link(name))
                : Optional.ofNullable(tree.child(parentInode, name)).map(this::view);
    }

    @Override
    public synchronized Optional<String> path(long inode) {
        return Optional.ofNullable(tree.entry(inode)).map(Entry::path);
    }

    @Override
    public synchronized List<TreeEntry> list(long inode) throws TreeException {
        existing(tree.entry(inode));
        return tree.children(inode).stream().map(this::view).toList();
    }

    @Override
    public synchronized byte[] content(long inode) throws TreeException {
        return inode == LINK
                ? "nodes/n1".getBytes(StandardCharsets.UTF_8)
                : existing(tree.entry(inode)).content();
    }

    @Override
    public CompletableFuture<Long> create(String path) {
        return apply("create " + path, new Change.Create(path));
    }

    @Override
    public CompletableFuture<Long> mkdir(String path) {
        return apply("mkdir " + path, new Change.Mkdir(path));
    }

    @Override
    public CompletableFuture<Long> write(String path, long offset, byte[] data) {
        return apply("write " + path, new Change.Write(path, (int) offset, data));
    }

    @Override
    public CompletableFuture<Long> truncate(String path, long length) {
        return apply("truncate " + path, new Change.Truncate(path, (int) length));
    }

    @Override
    public CompletableFuture<Long> put(String path, byte[] content) {
        var temporary = path + ".tmp";
        return apply(
                "put " + path,
                new Change.Create(temporary),
                new Change.Write(temporary, 0, content),
                new Change.Rename(temporary, path));
    }

    @Override
    public CompletableFuture<Long> rename(String from, String to) {
        return apply("rename " + from + " to " + to, new Change.Rename(from, to));
    }

    @Override
    public CompletableFuture<Long> delete(String path) {
        return apply("delete " + path, new Change.Delete(path));
    }

    @Override
    public CompletableFuture<Long> touch(String path, int mtimeSeconds) {
        return apply("touch " + path, new Change.SetTime(path, mtimeSeconds));
    }

    @Override
    public CompletableFuture<Long> sync() {
        return CompletableFuture.completedFuture(status().version());
    }

    @Override
    public ClusterLock lock(String name, Duration patience) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<TreeLock> locks() {
        return List.of();
    }

    @Override
    public synchronized TreeStatus status() {
        return new TreeStatus(
                tree.version(), tree.entries(), tree.bytes(), 100, 1 << 20, quorate, "synced", List.of(1), "");
    }
}
