package org.quorate.plugin.kit;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Applied;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.tree.TreeListener;
import org.quorate.tree.TreeWatch;

/** Notifies the watches and the listener of a {@link MemoryTree}. Thread safe. */
final class TreeObservers {
    volatile @Nullable TreeListener listener;

    private record Watch(String path, Runnable onChange) {}

    private final Map<Object, Watch> watches = new ConcurrentHashMap<>();

    TreeWatch watch(String path, Runnable onChange) {
        if (path.startsWith("/") || path.endsWith("/") || path.contains("//")) {
            throw new IllegalArgumentException(
                    "cannot watch '" + path + "': a path has no leading, trailing or repeated slash");
        }
        var key = new Object();
        watches.put(key, new Watch(path, onChange));
        return () -> watches.remove(key);
    }

    List<String> watched() {
        return watches.values().stream().map(Watch::path).sorted().toList();
    }

    void allChanged() {
        Optional.ofNullable(listener).ifPresent(TreeListener::allChanged);
        watches.values().forEach(watch -> watch.onChange().run());
    }

    void applied(Tree before, Applied applied) {
        // The name of a replaced entry is reported once, with its successor.
        applied.removed().forEach(entry -> report(entry, applied.put().isEmpty(), true));
        for (var entry : applied.put()) {
            var old = before.entry(entry.inode());
            boolean named = old == null || !old.path().equals(entry.path());
            if (old != null && named) {
                report(old, true, false);
            }
            report(entry, named, true);
        }
    }

    private void report(Entry entry, boolean name, boolean attributes) {
        var receiver = listener;
        if (receiver != null && name) {
            receiver.nameChanged(entry.parent(), entry.name());
        }
        if (receiver != null && attributes) {
            receiver.changed(entry.inode());
        }
        for (var watch : watches.values()) {
            if (isWithin(entry.path(), watch.path()) || isWithin(watch.path(), entry.path())) {
                watch.onChange().run();
            }
        }
    }

    private static boolean isWithin(String path, String directory) {
        return directory.isEmpty() || (path + "/").startsWith(directory + "/");
    }
}
