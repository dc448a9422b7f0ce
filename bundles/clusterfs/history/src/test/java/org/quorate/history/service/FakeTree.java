package org.quorate.history.service;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.quorate.spi.history.PlacedEntry;
import org.quorate.spi.history.TreeRecorder;
import org.quorate.spi.history.TreeStep;
import org.quorate.spi.history.TreeVersion;
import org.quorate.spi.store.StoredEntry;
import org.quorate.tree.Author;
import org.quorate.tree.ClusterLock;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeLock;
import org.quorate.tree.TreeStatus;

/** A tree of one node in memory, which tells its recorder what a replica would. */
final class FakeTree implements ClusterTree {
    static final int NODE = 3;
    static final int FIRST_SECOND = 1_700_000_000;

    private TreeMap<String, StoredEntry> entries = new TreeMap<>();
    private long version = 1;
    private TreeRecorder recorder = step -> {};
    boolean quorate = true;
    boolean alone;

    /** What was asked for, in order. */
    final List<String> asked = new ArrayList<>();

    TreeVersion version() {
        return new TreeVersion(version, NODE, FIRST_SECOND + (int) version);
    }

    TreeStep.Found found() {
        var content = new TreeMap<>(entries);
        return new TreeStep.Found(
                version(),
                () -> content.entrySet().stream().map(entry -> new PlacedEntry(entry.getKey(), entry.getValue())),
                alone);
    }

    FakeTree record(TreeRecorder next) {
        recorder = next;
        recorder.attached(() -> next.recorded(found()));
        recorder.recorded(found());
        return this;
    }

    /** The same tree on another node. */
    FakeTree copy() {
        var copy = new FakeTree();
        copy.entries = new TreeMap<>(entries);
        copy.version = version;
        return copy;
    }

    /** The other tree takes the place of this one. */
    void takeOver(FakeTree other) {
        var put = new ArrayList<PlacedEntry>();
        var removed = new ArrayList<PlacedEntry>();
        boolean diverged = other.version <= version;
        for (var entry : other.entries.entrySet()) {
            if (!entry.getValue().equals(entries.get(entry.getKey()))) {
                put.add(new PlacedEntry(entry.getKey(), entry.getValue()));
                diverged |= entry.getValue().version() <= version;
            }
        }
        entries.forEach((path, entry) -> {
            if (!other.entries.containsKey(path)) {
                removed.add(new PlacedEntry(path, entry));
            }
        });
        entries = new TreeMap<>(other.entries);
        version = other.version;
        recorder.recorded(new TreeStep.TakenOver(version(), put, removed, diverged));
        share();
    }

    /** Others have it, too. */
    void share() {
        recorder.recorded(new TreeStep.Shared(version()));
    }

    /** Files with their content, and directories with a slash at their end. */
    TreeMap<String, String> files() {
        var files = new TreeMap<String, String>();
        entries.forEach((path, entry) -> {
            boolean directory = entry.type() == StoredEntry.DIRECTORY;
            files.put(directory ? path + "/" : path, new String(entry.data(), StandardCharsets.UTF_8));
        });
        return files;
    }

    FakeTree put(String path, String text) {
        put(path, text.getBytes(StandardCharsets.UTF_8)).join();
        return this;
    }

    @Override
    public CompletableFuture<Long> put(String path, byte[] content) {
        return change("put " + path, () -> set(path, StoredEntry.FILE, version, content), List.of(path));
    }

    @Override
    public CompletableFuture<Long> mkdir(String path) {
        return change("mkdir " + path, () -> set(path, StoredEntry.DIRECTORY, version, new byte[0]), List.of(path));
    }

    private void set(String path, int type, long inode, byte[] content) {
        var folder = path.substring(0, Math.max(path.lastIndexOf('/'), 0));
        if (!folder.isEmpty() && !entries.containsKey(folder)) {
            throw new IllegalStateException("no such folder: " + folder);
        }
        entries.put(path, new StoredEntry(inode, 0, version, NODE, version().timeSeconds(), type, "", content));
    }

    @Override
    public CompletableFuture<Long> rename(String from, String to) {
        return change(
                "rename " + from + " " + to,
                () -> {
                    var entry = Objects.requireNonNull(entries.remove(from), from);
                    set(to, entry.type(), entry.inode(), entry.data());
                },
                List.of(from, to));
    }

    @Override
    public CompletableFuture<Long> delete(String path) {
        if (!entries.subMap(path + "/", path + "0").isEmpty()) {
            return refused(TreeError.ENOTEMPTY, "delete " + path);
        }
        return change("delete " + path, () -> entries.remove(path), List.of(path));
    }

    private static CompletableFuture<Long> refused(TreeError error, String what) {
        return CompletableFuture.failedFuture(new TreeException(error, what));
    }

    private CompletableFuture<Long> change(String what, Runnable change, List<String> paths) {
        asked.add(what);
        if (!quorate) {
            return refused(TreeError.EACCES, what + ": no quorum");
        }
        var before = new TreeMap<>(entries);
        version++;
        change.run();
        var put = paths.stream()
                .filter(entries::containsKey)
                .map(path -> placed(path, entries))
                .toList();
        var removed = paths.stream()
                .filter(path -> !entries.containsKey(path))
                .map(path -> placed(path, before))
                .toList();
        recorder.recorded(new TreeStep.Made(version(), put, removed, alone, Author.current()));
        return CompletableFuture.completedFuture(version);
    }

    private static PlacedEntry placed(String path, Map<String, StoredEntry> entries) {
        return new PlacedEntry(path, Objects.requireNonNull(entries.get(path), path));
    }

    // ---- what the history does not ask for

    @Override
    public int maxFileBytes() {
        throw new UnsupportedOperationException();
    }

    @Override
    public TreeEntry entry(String path) throws TreeException {
        if (!entries.containsKey(path)) {
            throw new TreeException(TreeError.ENOENT, path);
        }
        return describe(path);
    }

    private TreeEntry describe(String path) {
        var entry = Objects.requireNonNull(entries.get(path));
        var kind = entry.type() == StoredEntry.DIRECTORY ? TreeEntry.Kind.DIRECTORY : TreeEntry.Kind.FILE;
        var name = path.substring(path.lastIndexOf('/') + 1);
        return new TreeEntry(entry.inode(), entry.parent(), name, kind, entry.data().length, entry.version(), 0, 0);
    }

    @Override
    public Optional<TreeEntry> entry(long inode) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<TreeEntry> child(long parentInode, String name) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Optional<String> path(long inode) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<TreeEntry> list(long inode) {
        return entries.keySet().stream()
                .filter(path -> path.contains("/")
                        && describe(path.substring(0, path.lastIndexOf('/'))).inode() == inode)
                .map(this::describe)
                .toList();
    }

    @Override
    public byte[] content(long inode) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Long> create(String path) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Long> write(String path, long offset, byte[] data) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Long> truncate(String path, long length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Long> touch(String path, int mtimeSeconds) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<Long> sync() {
        throw new UnsupportedOperationException();
    }

    @Override
    public ClusterLock lock(String name, Duration patience) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<TreeLock> locks() {
        throw new UnsupportedOperationException();
    }

    @Override
    public TreeStatus status() {
        throw new UnsupportedOperationException();
    }
}
