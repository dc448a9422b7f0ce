package org.quorate.rename;

import java.util.List;
import org.quorate.spi.rename.NodeRename;
import org.quorate.support.Renaming;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.RuntimeState;
import org.quorate.tree.TreeException;

/** Turns {@code nodes/OLD} into {@code nodes/NEW}. */
record NodeFiles(ClusterTree tree, NodeRename names) {
    /** The certificate has the old name, so the node gets a new one. */
    private static final List<String> CERTIFICATE = List.of("pve-ssl.pem", "pve-ssl.key");

    private String from() {
        return "nodes/" + names.oldName();
    }

    private String to() {
        return "nodes/" + names.newName();
    }

    /** Lists the changes for a dry run. */
    List<String> describe() {
        return TreeMoves.files(tree.snapshot(), from()).stream()
                .map(file -> isCertificate(file.path())
                        ? "replace " + file.path() + " with one for " + names.newName()
                        : "move " + file.path() + " to " + to() + "/")
                .toList();
    }

    private boolean isCertificate(String path) {
        return CERTIFICATE.contains(path.substring(from().length() + 1));
    }

    /** Copies the settings and firewall rules, so that the node has them under either name. A guest can be in only one directory. */
    void copySettings() throws TreeException, InterruptedException {
        new TreeMoves(tree)
                .copy(from(), to(), path -> !isCertificate(path) && !RuntimeState.contains(path) && !isGuest(path));
    }

    private static boolean isGuest(String path) {
        return path.matches("nodes/[^/]+/(qemu-server|lxc|openvz)/.*");
    }

    /** Moves all files. The node must not be running under its old name. */
    void move() throws TreeException, InterruptedException {
        var moves = new TreeMoves(tree);
        for (var name : CERTIFICATE) {
            moves.delete(from() + "/" + name);
        }
        moves.move(from(), to());
    }

    /** Deletes an old directory that has appeared again after the rename. The files under the new name take precedence. */
    void removeLeftovers() throws TreeException, InterruptedException {
        ClusterTree.await(tree.sync());
        if (Renaming.isUnderWay(tree)) {
            return;
        }
        for (var file : TreeMoves.files(tree.snapshot(), from())) {
            if (tree.has(to() + file.path().substring(from().length()))) {
                new TreeMoves(tree).delete(file.path());
            }
        }
        deleteOld();
    }

    /** Deletes the old directory. HA takes its absence for the removal of a node, so this comes after all other changes. */
    void deleteOld() throws TreeException, InterruptedException {
        move();
        new TreeMoves(tree).deleteDirectories(from());
    }
}
