package org.quorate.clusterfs.nio;

import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.NotDirectoryException;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeEntry.Kind;
import org.quorate.tree.TreeListener;

/**
 * Tells what changes in directories, whoever in the cluster changes it. The tree says where something happened; what it was
 * is found by whoever takes the key, as the difference to what was there before, so that nothing is missed and the thread
 * that applies changes does not wait. What came and went in between is not told.
 */
final class TreeWatcher implements WatchService, TreeListener {
    private final TreeFileSystem files;
    private final ClusterTree tree;
    private final TreeEvents events;
    private final Map<Long, WatchedDirectory> watched = new HashMap<>();
    private final SequencedSet<WatchedDirectory> touched = new LinkedHashSet<>();
    private boolean closed;

    TreeWatcher(TreeFileSystem files, TreeEvents events) {
        this.files = files;
        this.tree = files.tree();
        this.events = events;
        events.tell(this);
    }

    ClusterTree tree() {
        return tree;
    }

    WatchKey register(TreePath path, List<WatchEvent.Kind<?>> kinds) throws IOException {
        var directory =
                files.lookup().existing(path, true).entry(); // may take a while, and who makes changes must not wait
        if (directory.kind() != Kind.DIRECTORY) {
            throw new NotDirectoryException(path.toString());
        }
        return register(path, directory, kinds);
    }

    private synchronized WatchKey register(TreePath path, TreeEntry directory, List<WatchEvent.Kind<?>> kinds) {
        checkOpen();
        var key = watched.computeIfAbsent(directory.inode(), inode -> new WatchedDirectory(this, path, inode));
        key.tell(Set.copyOf(kinds));
        return key;
    }

    synchronized void forget(WatchedDirectory key) {
        watched.remove(key.inode(), key);
        touched.remove(key);
    }

    /** A key that was given back may have more to tell. */
    synchronized void touch(WatchedDirectory key) {
        touched.add(key);
        notifyAll();
    }

    private void checkOpen() {
        if (closed || !files.isOpen()) {
            throw new ClosedWatchServiceException();
        }
    }

    // ---- the tree's side: only notes where to look

    @Override
    public void changed(long inode) {
        touch(inode);
        tree.entry(inode).map(TreeEntry::parent).ifPresent(this::touch);
    }

    @Override
    public void nameChanged(long parentInode, String name) {
        touch(parentInode);
    }

    private synchronized void touch(long inode) {
        var key = watched.get(inode);
        if (key != null) {
            touch(key);
        }
    }

    @Override
    public synchronized void allChanged() {
        touched.addAll(watched.values());
        notifyAll();
    }

    // ---- the side of who waits

    @Override
    public @Nullable WatchKey poll() {
        try {
            return poll(0, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    @Override
    public @Nullable WatchKey poll(long timeout, TimeUnit unit) throws InterruptedException {
        long end = System.nanoTime() + unit.toNanos(timeout);
        while (true) {
            var key = next(end);
            if (key == null || key.signal()) {
                return key;
            }
        }
    }

    @Override
    public WatchKey take() throws InterruptedException {
        while (true) {
            var key = poll(1, TimeUnit.DAYS);
            if (key != null) {
                return key;
            }
        }
    }

    private synchronized @Nullable WatchedDirectory next(long end) throws InterruptedException {
        checkOpen();
        while (touched.isEmpty()) {
            long millis = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime() + 999_999);
            if (millis <= 0) {
                return null;
            }
            wait(millis);
            checkOpen();
        }
        return touched.removeFirst();
    }

    @Override
    public synchronized void close() {
        closed = true;
        events.tellNoMore(this);
        watched.clear();
        touched.clear();
        notifyAll();
    }
}
