package org.quorate.node.runtime.demand;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeException;

/** Reads this node's replica and home directory. Needs no quorum. */
record NodeFiles(ClusterTree tree, Path home) {
    /** Returns the entries that match a path in which a segment may be {@code *}. */
    List<TreeEntry> matching(String pattern) {
        var found = new ArrayList<TreeEntry>();
        collect(0, List.of(pattern.split("/", -1)), found);
        return found;
    }

    private void collect(long directory, List<String> segments, List<TreeEntry> found) {
        try {
            var name = segments.getFirst();
            for (var entry : name.equals("*")
                    ? tree.list(directory)
                    : tree.child(directory, name).stream().toList()) {
                if (segments.size() == 1) {
                    found.add(entry);
                } else if (entry.kind() == TreeEntry.Kind.DIRECTORY) {
                    collect(entry.inode(), segments.subList(1, segments.size()), found);
                }
            }
        } catch (TreeException _) {
            // The directory has just been removed.
        }
    }

    /** Counts the lines of a shared file that begin with a regular expression. */
    long lines(String path, String beginning) throws TreeException {
        return tree.has(path)
                ? Pattern.compile("(?m)^" + beginning)
                        .matcher(new String(tree.content(path), UTF_8))
                        .results()
                        .count()
                : 0;
    }

    /** Returns whether a path in the home directory is anything but missing or an empty directory. */
    boolean hasState(String name) {
        var path = home.resolve(name);
        if (!Files.isDirectory(path)) {
            return Files.exists(path);
        }
        try (var entries = Files.newDirectoryStream(path)) {
            return entries.iterator().hasNext();
        } catch (IOException _) {
            return true; // the subsystem reports the error
        }
    }
}
