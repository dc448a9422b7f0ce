package org.quorate.clusterfs.fuse;

import java.util.ArrayDeque;
import java.util.Optional;
import org.quorate.clusterfs.fuse.protocol.Errno;
import org.quorate.clusterfs.fuse.protocol.Response;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeEntry.Kind;

/**
 * Handles requests for entries that another node has removed since the kernel looked them up. As with pmxcfs, the path decides: the entry
 * has either vanished, or has a successor. Thread safe.
 */
record RemovedNodes(KnownNodes known) {
    /** A path has at most this many names. The kernel's names can form a cycle after renames on other nodes. */
    private static final int MAX_DEPTH = 2048;

    /** Returns the entry of a node, or else the entry of the same kind that now has the node's path. For requests that only read. */
    Optional<TreeEntry> current(ClusterTree tree, long node) {
        long inode = NodeView.inode(node);
        return tree.entry(inode)
                .or(() -> successor(tree, inode)
                        .filter(entry -> (entry.kind() == Kind.DIRECTORY) == known.isDirectory(inode)));
    }

    /**
     * Returns the error for a removed node. After ESTALE the kernel looks the path up again, and so finds a successor, reports ENOENT, or
     * creates the file for {@code O_CREAT}. It cannot do that for a working directory or a descriptor.
     *
     * @param open whether a program has the node open as a file
     */
    Response error(ClusterTree tree, long node, boolean open) {
        long inode = NodeView.inode(node);
        boolean vanished =
                (open || known.isDirectory(inode)) && successor(tree, inode).isEmpty();
        return new Response.Failed(vanished ? Errno.ENOENT : Errno.ESTALE);
    }

    Response error(ClusterTree tree, long node) {
        return error(tree, node, false);
    }

    private Optional<TreeEntry> successor(ClusterTree tree, long inode) {
        var names = new ArrayDeque<String>();
        var entry = Optional.<TreeEntry>empty();
        for (long at = inode; entry.isEmpty(); entry = tree.entry(at)) {
            var name = known.name(at);
            if (name.isEmpty() || names.size() == MAX_DEPTH) {
                return Optional.empty();
            }
            names.push(name.get().name());
            at = name.get().parent();
        }
        for (var name : names) {
            entry = entry.flatMap(parent -> tree.child(parent.inode(), name));
        }
        return entry;
    }
}
