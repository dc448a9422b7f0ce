package org.quorate.health.files;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeWatch;

/**
 * Tracks the files that match one path pattern. Each matching directory has its own watch, so a directory is listed only after a change
 * within it. Not thread safe.
 */
final class WatchedFiles implements AutoCloseable {
    /** Identifies the content of a file. */
    private record Stamp(long inode, long version, int size) {}

    /** A watch that remembers whether it has fired. */
    private final class Subscription {
        final AtomicBoolean fired = new AtomicBoolean(true);
        final TreeWatch watch;
        Map<String, Stamp> files = Map.of();

        Subscription(String path) {
            watch = tree.watch(path, () -> {
                fired.set(true);
                onChange.run();
            });
        }
    }

    private final ClusterTree tree;
    private final Runnable onChange;
    private final List<String> parents;
    private final String name;

    /** Watches the path above the first wildcard, if a directory name has one. */
    private final Optional<Subscription> root;

    private final Map<String, Subscription> directories = new HashMap<>();

    /**
     * Starts watching. The callback must not block.
     *
     * @throws IllegalArgumentException if the pattern has an empty segment
     */
    WatchedFiles(ClusterTree tree, String pattern, Runnable onChange) {
        var segments = List.of(pattern.split("/", -1));
        if (segments.contains("")) {
            throw new IllegalArgumentException("'" + pattern + "' has a leading, trailing or repeated slash");
        }
        this.tree = tree;
        this.onChange = onChange;
        parents = segments.subList(0, segments.size() - 1);
        name = segments.getLast();
        var fixed = parents.stream().takeWhile(segment -> !isWildcard(segment)).toList();
        var path = String.join("/", fixed);
        if (fixed.size() < parents.size()) {
            root = Optional.of(new Subscription(path));
        } else {
            root = Optional.empty();
            watch(path);
        }
    }

    /** Returns the paths of the files that were created, changed or removed since the last call. */
    List<String> changes() {
        var changed = new ArrayList<String>();
        if (root.isPresent() && root.get().fired.getAndSet(false)) {
            var current = expand();
            for (var path : List.copyOf(directories.keySet())) {
                if (!current.contains(path)) {
                    var removed = Objects.requireNonNull(directories.remove(path));
                    removed.watch.close();
                    changed.addAll(removed.files.keySet());
                }
            }
            current.forEach(this::watch);
        }
        directories.forEach((path, directory) -> {
            if (directory.fired.getAndSet(false)) {
                var before = directory.files;
                var after = files(path);
                directory.files = after;
                before.keySet().stream()
                        .filter(file -> !after.containsKey(file))
                        .forEach(changed::add);
                after.forEach((file, stamp) -> {
                    if (!stamp.equals(before.get(file))) {
                        changed.add(file);
                    }
                });
            }
        });
        return changed;
    }

    private void watch(String directory) {
        directories.computeIfAbsent(
                directory, _ -> new Subscription(isWildcard(name) ? directory : join(directory, name)));
    }

    private Set<String> expand() {
        var paths = Set.of("");
        for (var segment : parents) {
            paths = paths.stream()
                    .flatMap(path -> children(path, segment, TreeEntry.Kind.DIRECTORY).stream()
                            .map(child -> join(path, child.name())))
                    .collect(Collectors.toSet());
        }
        return paths;
    }

    private Map<String, Stamp> files(String directory) {
        return children(directory, name, TreeEntry.Kind.FILE).stream()
                .collect(Collectors.toMap(
                        file -> join(directory, file.name()),
                        file -> new Stamp(file.inode(), file.version(), file.size())));
    }

    private List<TreeEntry> children(String directory, String segment, TreeEntry.Kind kind) {
        var pattern = glob(segment);
        try {
            var entries = isWildcard(segment)
                    ? tree.list(directory.isEmpty() ? 0 : tree.entry(directory).inode())
                    : List.of(tree.entry(join(directory, segment)));
            return entries.stream()
                    .filter(entry -> entry.kind() == kind
                            && pattern.matcher(entry.name()).matches())
                    .toList();
        } catch (TreeException absent) {
            return List.of(); // a watch fires when the entry appears
        }
    }

    /** Compiles a path in which an asterisk matches any characters within one segment. */
    static Pattern glob(String path) {
        return Pattern.compile(
                Arrays.stream(path.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining("[^/]*")));
    }

    private static boolean isWildcard(String segment) {
        return segment.contains("*");
    }

    private static String join(String directory, String child) {
        return directory.isEmpty() ? child : directory + "/" + child;
    }

    @Override
    public void close() {
        root.ifPresent(subscription -> subscription.watch.close());
        directories.values().forEach(subscription -> subscription.watch.close());
    }
}
