package org.quorate.pve.view;

import java.lang.ref.SoftReference;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.tree.TreeFile;
import org.quorate.tree.TreeSnapshot;

/**
 * Maintains a value that is derived from the files below a directory, by applying their changes to it. Thread safe.
 *
 * <p>The changes are the difference between two snapshots, and the reader applies them. Unlike a listener, the index therefore cannot lag
 * behind the file system or miss a change, and costs nothing while it is not read.
 */
public final class DirectoryIndex<V> {
    private final String directory;
    private final String prefix;
    private final Predicate<String> selected;
    private final BiFunction<V, List<Change>, V> update;

    // Guarded by this.
    private final Map<String, TreeFile> files = new HashMap<>();
    private V value;

    /** Soft, because an old snapshot can be the only holder of a replaced file system. */
    private SoftReference<@Nullable TreeSnapshot> applied = new SoftReference<>(null);

    /**
     * A file that was created, changed or removed.
     *
     * @param file empty if it was removed
     */
    public record Change(String path, Optional<TreeFile> file) {}

    /**
     * Creates an index.
     *
     * @param selected tests the paths of the files below the directory
     * @param empty the value without any file
     * @param update returns the next value without changing the previous one, which readers may still use
     */
    public DirectoryIndex(
            String directory, Predicate<String> selected, V empty, BiFunction<V, List<Change>, V> update) {
        this.directory = directory;
        this.prefix = directory + "/";
        this.selected = selected;
        this.value = empty;
        this.update = update;
    }

    /** Returns the value for a snapshot. It is the same object as long as no selected file differs. */
    public synchronized V in(TreeSnapshot snapshot) {
        var earlier = applied.get();
        if (snapshot.equals(earlier)) {
            return value;
        }
        var paths = Optional.ofNullable(earlier).flatMap(snapshot::changedSince).orElseGet(() -> allPaths(snapshot));
        var changes = paths.stream()
                .filter(path -> path.startsWith(prefix) && selected.test(path))
                .map(path -> new Change(path, snapshot.file(path)))
                .filter(change -> !change.file().equals(Optional.ofNullable(files.get(change.path()))))
                .toList();
        if (!changes.isEmpty()) {
            value = update.apply(value, changes);
            changes.forEach(change ->
                    files.compute(change.path(), (_, _) -> change.file().orElse(null)));
        }
        applied = new SoftReference<>(snapshot);
        return value;
    }

    private Set<String> allPaths(TreeSnapshot snapshot) {
        var paths = new HashSet<>(files.keySet());
        snapshot.files(directory).forEach(file -> paths.add(file.path()));
        return paths;
    }
}
