package org.quorate.config.replicated;

import java.util.List;
import java.util.regex.Pattern;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeEntry.Kind;
import org.quorate.tree.TreeException;

/** What the tree has for each node, below {@code nodes/NAME}. */
final class NodeFolders {
    /** As the tools of Proxmox VE make them; {@code local} and {@code qemu-server} lead there. */
    private static final List<String> FOLDERS = List.of("lxc", "openvz", "priv", "qemu-server");

    /** Of no use when the node is gone. */
    private static final Pattern IDENTITY = Pattern.compile(
            "nodes/[^/]+/(?:(?:pve|pveproxy)-ssl\\.(?:key|pem)|pveproxy-ssl\\.last\\.key|ssh_known_hosts)");

    private final ClusterTree tree;

    NodeFolders(ClusterTree tree) {
        this.tree = tree;
    }

    /** Makes those that are missing. */
    void make(String node) throws TreeException, InterruptedException {
        for (var folder : FOLDERS) {
            tree.makeFolders("nodes/" + node + "/" + folder);
        }
    }

    /**
     * Takes away the keys and certificates of a node that is gone for good, and empty folders. All else stays, as the guests' configurations:
     * other nodes may take them over.
     *
     * @return whether there is nothing else
     */
    boolean remove(String node) throws TreeException, InterruptedException {
        var folder = "nodes/" + node;
        return !tree.has(folder) || remove(folder, tree.entry(folder));
    }

    private boolean remove(String path, TreeEntry entry) throws TreeException, InterruptedException {
        boolean useless =
                entry.kind() == Kind.DIRECTORY || IDENTITY.matcher(path).matches();
        if (entry.kind() == Kind.DIRECTORY) {
            for (var child : tree.list(entry.inode())) {
                useless &= remove(path + "/" + child.name(), child);
            }
        }
        if (useless) {
            ClusterTree.await(tree.delete(path));
        }
        return useless;
    }
}
