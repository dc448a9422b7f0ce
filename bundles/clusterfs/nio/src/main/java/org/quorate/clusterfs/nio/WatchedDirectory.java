package org.quorate.clusterfs.nio;

import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.Watchable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeException;

/** A directory, and what was in it when it was looked at last. */
final class WatchedDirectory implements WatchKey {
    private final TreeWatcher watcher;
    private final TreePath path;
    private final long inode;
    private Set<WatchEvent.Kind<?>> kinds = Set.of();
    private Map<String, TreeEntry> seen;
    private List<WatchEvent<?>> events = new ArrayList<>();
    private boolean valid = true;
    private boolean signalled;

    private record Event(Kind<Path> kind, Path context) implements WatchEvent<Path> {
        @Override
        public int count() {
            return 1;
        }
    }

    WatchedDirectory(TreeWatcher watcher, TreePath path, long inode) {
        this.watcher = watcher;
        this.path = path;
        this.inode = inode;
        seen = present();
    }

    long inode() {
        return inode;
    }

    synchronized void tell(Set<WatchEvent.Kind<?>> wanted) {
        kinds = wanted;
    }

    /** Whether there is something to be told to who takes this key. A key that was not given back is not taken again. */
    synchronized boolean signal() {
        if (signalled) {
            return false;
        }
        look();
        signalled = !events.isEmpty() || !valid;
        return signalled;
    }

    private Map<String, TreeEntry> present() {
        var entries = new HashMap<String, TreeEntry>();
        try {
            watcher.tree().list(inode).forEach(entry -> entries.put(entry.name(), entry));
        } catch (TreeException removed) {
            valid = false;
        }
        return entries;
    }

    private void look() {
        var before = seen;
        seen = present();
        for (var name : before.keySet()) {
            if (!seen.containsKey(name)) {
                happened(StandardWatchEventKinds.ENTRY_DELETE, name);
            }
        }
        for (var entry : seen.values()) {
            var old = before.get(entry.name());
            if (old == null || old.inode() != entry.inode()) {
                happened(StandardWatchEventKinds.ENTRY_CREATE, entry.name());
            } else if (old.version() != entry.version()) {
                happened(StandardWatchEventKinds.ENTRY_MODIFY, entry.name());
            }
        }
    }

    private void happened(WatchEvent.Kind<Path> kind, String name) {
        if (kinds.contains(kind)) {
            events.add(new Event(kind, TreePath.of(path.getFileSystem(), name)));
        }
    }

    @Override
    public synchronized boolean isValid() {
        return valid;
    }

    @Override
    public synchronized List<WatchEvent<?>> pollEvents() {
        if (valid) {
            look();
        }
        var told = events;
        events = new ArrayList<>();
        return told;
    }

    @Override
    public boolean reset() {
        synchronized (this) {
            signalled = false;
        }
        if (isValid()) {
            watcher.touch(this);
            return true;
        }
        watcher.forget(this);
        return false;
    }

    @Override
    public void cancel() {
        synchronized (this) {
            valid = false;
        }
        watcher.forget(this);
    }

    @Override
    public Watchable watchable() {
        return path;
    }
}
