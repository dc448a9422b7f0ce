package org.quorate.plugin.kit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.snapshot.ReplicaSnapshot;
import org.quorate.clusterfs.tree.Applied;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Modes;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.tree.ClusterLock;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TemporaryPaths;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeEntry.Kind;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeListener;
import org.quorate.tree.TreeLock;
import org.quorate.tree.TreeSnapshot;
import org.quorate.tree.TreeStatus;
import org.quorate.tree.TreeWatch;

/**
 * The cluster file system of one node, in memory. It applies changes with the code that a node uses, so a parent directory must exist, and a
 * guest has only one configuration. Locks do not expire, and the total size is not limited. Thread safe.
 *
 * <p>A test can override a method to inject a fault into one operation.
 */
public class MemoryTree implements ClusterTree {
    private static final int NODE_ID = 1;
    private static final int MAX_ENTRIES = 1 << 18;
    private static final long MAX_BYTES = 128L << 20;
    private static final String LOCKS = "priv/lock";

    private final List<Local> locals = new CopyOnWriteArrayList<>();
    private final TreeObservers observers = new TreeObservers();
    private final List<String> changes = new ArrayList<>();
    private volatile Tree tree = Tree.empty();
    private volatile boolean quorate = true;
    private volatile @Nullable TreeError failure;
    private volatile Executor executor = Runnable::run;
    private final InstantSource clock;

    /** An entry in the root directory that is not replicated. */
    private record Local(long inode, String name, Kind kind, Supplier<String> text) {}

    /** Creates an empty, quorate file system. */
    public MemoryTree() {
        this(InstantSource.system());
    }

    /** Creates an empty, quorate file system that takes the modification times from a clock. */
    public MemoryTree(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * Returns a live view of the files by path. A change through it stands for another node's: it notifies the watches, creates the parent
     * directories, and ignores the injected faults. An impossible change throws {@link IllegalArgumentException}.
     */
    public final Map<String, byte[]> files() {
        return new FileMap<>(this, byte[]::clone, byte[]::clone);
    }

    /** Returns the same view as {@link #files}, as UTF-8 text. */
    public final Map<String, String> texts() {
        return new FileMap<>(this, bytes -> new String(bytes, UTF_8), text -> text.getBytes(UTF_8));
    }

    /** Returns the text of a file, and fails the test if there is none. */
    public final String text(String path) {
        return Optional.ofNullable(texts().get(path)).orElseThrow(() -> new AssertionError(path + ": no such file"));
    }

    /** Returns the sorted paths of all replicated files and directories, without the root. */
    public final List<String> paths() {
        return entries()
                .filter(entry -> !entry.isRoot())
                .map(Entry::path)
                .sorted()
                .toList();
    }

    /** Returns the paths of the open watches. */
    public final List<String> watched() {
        return observers.watched();
    }

    /** Returns the operations that have succeeded since the last call, such as {@code put a} or {@code rename a to b}. */
    public final synchronized List<String> takeChanges() {
        var taken = List.copyOf(changes);
        changes.clear();
        return taken;
    }

    /** Gains or loses quorum. Without it, changes, locks and {@link #sync} fail with {@code EACCES}. */
    public final void setQuorate(boolean quorate) {
        this.quorate = quorate;
        observers.allChanged();
    }

    /** Lets all changes fail with an error; null ends the failure. */
    public final void setFailure(@Nullable TreeError error) {
        failure = error;
    }

    /** Sets the executor that applies changes, for example to delay them. By default, the calling thread applies them at once. */
    public final void setExecutor(Executor executor) {
        this.executor = executor;
    }

    /** Replaces the listener, which a node would find as a service. */
    public final void setListener(TreeListener listener) {
        observers.listener = listener;
    }

    /** Adds a generated, read-only file such as {@code .members} to the root directory. */
    public final synchronized void addLocalFile(String name, Supplier<String> text) {
        locals.add(new Local(Long.MIN_VALUE + locals.size(), name, Kind.FILE, text));
    }

    /** Adds a link such as {@code local} to the root directory. */
    public final synchronized void addLocalLink(String name, String target) {
        locals.add(new Local(Long.MIN_VALUE + locals.size(), name, Kind.LINK, () -> target));
    }

    // ---- reads

    @Override
    public TreeSnapshot snapshot() {
        return new ReplicaSnapshot(tree);
    }

    @Override
    public int maxFileBytes() {
        return Tree.MAX_FILE_BYTES;
    }

    @Override
    public TreeEntry entry(String path) throws TreeException {
        return local(path)
                .map(this::view)
                .or(() -> find(path).map(this::view))
                .orElseThrow(() -> refusal(Errno.ENOENT, path));
    }

    @Override
    public Optional<TreeEntry> entry(long inode) {
        return local(inode).map(this::view).or(() -> find(inode).map(this::view));
    }

    @Override
    public Optional<TreeEntry> child(long parentInode, String name) {
        return local(name)
                .filter(_ -> parentInode == 0)
                .map(this::view)
                .or(() -> Optional.ofNullable(tree.child(parentInode, name)).map(this::view));
    }

    @Override
    public Optional<String> path(long inode) {
        return local(inode).map(Local::name).or(() -> find(inode).map(Entry::path));
    }

    @Override
    public OptionalInt writer(long inode) {
        return find(inode).stream().mapToInt(Entry::writer).findFirst();
    }

    @Override
    public List<TreeEntry> list(long inode) throws TreeException {
        var directory = entry(inode).orElseThrow(() -> refusal(Errno.ENOENT, "inode " + inode));
        if (directory.kind() != Kind.DIRECTORY) {
            throw refusal(Errno.ENOTDIR, "list " + directory.name());
        }
        return Stream.concat(
                        tree.children(inode).stream().map(this::view),
                        locals.stream().filter(_ -> inode == 0).map(this::view))
                .sorted(Comparator.comparing(TreeEntry::name))
                .toList();
    }

    @Override
    public byte[] content(long inode) throws TreeException {
        return read(local(inode), find(inode), "inode " + inode).clone();
    }

    @Override
    public byte[] content(String path) throws TreeException {
        return read(local(path), find(path), path).clone();
    }

    @Override
    public long contentStamp(long inode) throws TreeException {
        return System.identityHashCode(read(local(inode), find(inode), "inode " + inode));
    }

    @Override
    public TreeStatus status() {
        var now = tree;
        return new TreeStatus(
                now.version(),
                now.entries(),
                now.bytes(),
                MAX_ENTRIES,
                MAX_BYTES,
                quorate,
                "synced",
                List.of(NODE_ID),
                now.index().summary().digest());
    }

    @Override
    public TreeWatch watch(String path, Runnable onChange) {
        return observers.watch(path, onChange);
    }

    private static byte[] read(Optional<Local> local, Optional<Entry> stored, String what) throws TreeException {
        if (local.isPresent()) {
            return local.get().text().get().getBytes(UTF_8);
        }
        return stored.filter(entry -> !entry.isDirectory())
                .orElseThrow(() -> refusal(stored.isPresent() ? Errno.EISDIR : Errno.ENOENT, what))
                .content();
    }

    final Stream<Entry> entries() {
        return StreamSupport.stream(tree.inodes().spliterator(), false);
    }

    final Optional<Entry> find(String path) {
        return Optional.ofNullable(path.startsWith("/") ? null : tree.find(path));
    }

    private Optional<Entry> find(long inode) {
        return Optional.ofNullable(tree.entry(inode));
    }

    private Optional<Local> local(String name) {
        return locals.stream().filter(local -> local.name().equals(name)).findFirst();
    }

    private Optional<Local> local(long inode) {
        return locals.stream().filter(local -> local.inode() == inode).findFirst();
    }

    private TreeEntry view(Entry entry) {
        var kind = entry.isDirectory() ? Kind.DIRECTORY : Kind.FILE;
        int mode = Modes.of(entry, quorate);
        return new TreeEntry(
                entry.inode(),
                entry.parent(),
                entry.name(),
                kind,
                entry.size(),
                entry.version(),
                entry.mtimeSeconds(),
                mode);
    }

    private TreeEntry view(Local local) {
        int mode = local.kind() == Kind.LINK ? Modes.ofLink(quorate) : Modes.VIRTUAL_FILE;
        int size = local.text().get().getBytes(UTF_8).length;
        return new TreeEntry(local.inode(), 0, local.name(), local.kind(), size, 0, 0, mode);
    }

    // ---- changes

    @Override
    public CompletableFuture<Long> create(String path) {
        return submit("create " + path, checkPath(path), new Change.Create(path));
    }

    @Override
    public CompletableFuture<Long> mkdir(String path) {
        return submit("mkdir " + path, checkPath(path), new Change.Mkdir(path));
    }

    @Override
    public CompletableFuture<Long> write(String path, long offset, byte[] data) {
        return submit("write " + path, checkOffset(path, offset), new Change.Write(path, (int) offset, data.clone()));
    }

    @Override
    public CompletableFuture<Long> truncate(String path, long length) {
        return submit("truncate " + path, checkOffset(path, length), new Change.Truncate(path, (int) length));
    }

    @Override
    public CompletableFuture<Long> put(String path, byte[] content) {
        return submit("put " + path, checkTarget(path, false), replacement(path, content.clone()));
    }

    @Override
    public CompletableFuture<Long> rename(String from, String to) {
        var what = "rename " + from + " to " + to;
        var refused = checkPath(from)
                .or(() -> checkTarget(to, find(from).filter(Entry::isDirectory).isPresent()));
        return from.equals(to) && has(from)
                ? submit(what, refused)
                : submit(what, refused, new Change.Rename(from, to));
    }

    @Override
    public CompletableFuture<Long> delete(String path) {
        return submit("delete " + path, checkPath(path), new Change.Delete(path));
    }

    @Override
    public CompletableFuture<Long> touch(String path, int mtimeSeconds) {
        return submit("touch " + path, checkPath(path), new Change.SetTime(path, mtimeSeconds));
    }

    @Override
    public CompletableFuture<Long> sync() {
        return submit("sync", Optional.empty());
    }

    /** As on a node, only an existing temporary file, or a directory that contains one, needs a {@link #sync}. */
    @Override
    public CompletableFuture<Long> fsync(String path) {
        return hasTemporary(path) ? sync() : CompletableFuture.completedFuture(status().version());
    }

    private boolean hasTemporary(String path) {
        try {
            var entry = entry(path);
            var files = entry.kind() == TreeEntry.Kind.DIRECTORY ? list(entry.inode()) : List.of(entry);
            return files.stream().anyMatch(file -> TemporaryPaths.contains(file.name()));
        } catch (TreeException _) {
            return false;
        }
    }

    private Optional<Errno> checkPath(String path) {
        return Optional.ofNullable(local(path).isPresent() ? Errno.EACCES : Paths.check(path));
    }

    private Optional<Errno> checkOffset(String path, long offset) {
        if (offset < 0 || offset > Tree.MAX_FILE_BYTES) {
            return Optional.of(offset < 0 ? Errno.EINVAL : Errno.EFBIG);
        }
        return checkPath(path);
    }

    /** Only a file replaces a file, and only a directory replaces a directory. */
    final Optional<Errno> checkTarget(String path, boolean directory) {
        return checkPath(path)
                .or(() -> find(path)
                        .filter(target -> target.isDirectory() != directory)
                        .map(_ -> directory ? Errno.ENOTDIR : Errno.EISDIR));
    }

    static Change[] replacement(String path, byte[] content) {
        var temporary = path.substring(0, path.lastIndexOf('/') + 1) + ".put-0";
        return new Change[] {
            new Change.Create(temporary), new Change.Write(temporary, 0, content), new Change.Rename(temporary, path)
        };
    }

    private CompletableFuture<Long> submit(String what, Optional<Errno> refused, Change... steps) {
        if (refused.isPresent()) {
            return CompletableFuture.failedFuture(refusal(refused.get(), what));
        }
        var result = new CompletableFuture<Long>();
        executor.execute(() -> {
            try {
                result.complete(commit(what, steps));
            } catch (TreeException e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    private synchronized long commit(String what, Change... steps) throws TreeException {
        var injected = failure;
        if (injected != null) {
            throw new TreeException(injected, what + ": injected failure");
        }
        if (!quorate) {
            throw new TreeException(TreeError.EACCES, what + ": no quorum");
        }
        var error = apply(steps);
        if (error.isPresent()) {
            throw refusal(error.get(), what);
        }
        changes.add(what);
        return tree.version();
    }

    /** Applies all steps or none, and reports the last one to the observers. */
    final synchronized Optional<Errno> apply(Change... steps) {
        var before = tree;
        var last = new Applied(before, before, null, List.of(), List.of());
        for (var step : steps) {
            last = last.after().apply(step, NODE_ID, (int) clock.instant().getEpochSecond());
            if (last.error() != null) {
                return Optional.of(last.error());
            }
        }
        tree = last.after();
        observers.applied(before, last);
        notifyAll();
        return Optional.empty();
    }

    private static TreeException refusal(Errno error, String what) {
        return new TreeException(TreeError.valueOf(error.name()), what + ": " + error);
    }

    // ---- locks

    @Override
    public ClusterLock lock(String name, Duration timeout) throws TreeException, InterruptedException {
        makeFolders(LOCKS);
        var path = LOCKS + "/" + name;
        long deadline = System.nanoTime() + timeout.toNanos();
        synchronized (this) {
            while (quorate && has(path)) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    throw new TreeException(
                            TreeError.EBUSY, "the lock " + path + " is held by another caller; try again");
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
            commit("mkdir " + path, new Change.Mkdir(path));
            return new Lock(this, entry(path).inode());
        }
    }

    @Override
    public List<TreeLock> locks() {
        return entries()
                .filter(entry -> entry.isDirectory() && Paths.isLock(entry.path()))
                .map(entry -> new TreeLock(entry.name(), NODE_ID, Duration.ZERO, false))
                .sorted(Comparator.comparing(TreeLock::name))
                .toList();
    }

    /** The token is the inode of the lock's directory. */
    private record Lock(MemoryTree owner, long fencingToken) implements ClusterLock {
        @Override
        public boolean isHeld() {
            return owner.quorate && owner.find(fencingToken).isPresent();
        }

        @Override
        public void refresh() {
            // The lock does not expire.
        }

        @Override
        public void close() {
            synchronized (owner) {
                owner.find(fencingToken).ifPresent(entry -> owner.apply(new Change.Delete(entry.path())));
            }
        }
    }
}
