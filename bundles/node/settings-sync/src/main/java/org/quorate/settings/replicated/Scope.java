package org.quorate.settings.replicated;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * Locates the settings for all nodes, or for one node, in the cluster file system.
 *
 * @param node empty for all nodes
 */
record Scope(Optional<String> node) {
    static final Scope CLUSTER = new Scope(Optional.empty());

    /** Returns the scope of the cluster, and that of each node that has a directory. */
    static List<Scope> all(ClusterTree tree) {
        var scopes = new ArrayList<>(List.of(CLUSTER));
        try {
            tree.list(tree.entry("nodes").inode()).forEach(node -> scopes.add(new Scope(Optional.of(node.name()))));
        } catch (TreeException _) {
            // no node has a directory yet
        }
        return scopes;
    }

    /** Returns the scope of a settings file. */
    static Scope of(String path) {
        return path.startsWith("nodes/") ? new Scope(Optional.of(path.split("/", 3)[1])) : CLUSTER;
    }

    static boolean isPrivate(String path) {
        return path.startsWith(of(path).privateDirectory());
    }

    static String file(String directory, String pid) {
        return directory + "/" + pid + ".json";
    }

    /** Returns the PID of a settings file. */
    static String pid(String path) {
        return path.substring(path.lastIndexOf('/') + 1, path.lastIndexOf('.'));
    }

    String publicDirectory() {
        return prefix() + "quorate/config";
    }

    String privateDirectory() {
        return prefix() + "priv/quorate/config";
    }

    List<String> directories() {
        return List.of(publicDirectory(), privateDirectory());
    }

    /** Returns the option that selects this scope in a command, after a space. */
    String option() {
        return node.map(name -> " --node " + name).orElse("");
    }

    private String prefix() {
        return node.map(name -> "nodes/" + name + "/").orElse("");
    }
}
