package org.quorate.pve.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Finds firewall files in the cluster file system. */
public final class FirewallPaths {
    private FirewallPaths() {}

    /** Returns the sorted paths that end with {@code .fw} in the root, in {@code firewall} and in the nodes' directories. */
    public static List<String> find(ClusterTree tree) throws TreeException {
        return Stream.concat(outsideDirectory(tree).stream(), children(tree, "firewall").stream())
                .filter(path -> path.endsWith(".fw"))
                .sorted()
                .toList();
    }

    /** Returns those of the paths that are not in {@code firewall}, which can have a file for each guest. */
    public static List<String> outsideDirectory(ClusterTree tree) throws TreeException {
        var paths = new ArrayList<>(children(tree, ""));
        for (var node : children(tree, "nodes")) {
            paths.addAll(children(tree, node));
        }
        return paths.stream().filter(path -> path.endsWith(".fw")).sorted().toList();
    }

    private static List<String> children(ClusterTree tree, String directory) throws TreeException {
        try {
            return tree.list(tree.entry(directory).inode()).stream()
                    .map(entry -> directory.isEmpty() ? entry.name() : directory + "/" + entry.name())
                    .toList();
        } catch (TreeException e) {
            if (e.error() == TreeError.ENOENT || e.error() == TreeError.ENOTDIR) {
                return List.of();
            }
            throw e;
        }
    }
}
