package org.quorate.clusterfs.snapshot;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.tree.TreeFile;
import org.quorate.tree.TreeSnapshot;

/** Presents one version of the replica, which is immutable already, without copying it. */
public record ReplicaSnapshot(Tree tree) implements TreeSnapshot {
    @Override
    public Optional<TreeFile> file(String path) {
        var entry = tree.find(path);
        return entry == null || entry.isDirectory() ? Optional.empty() : Optional.of(file(entry));
    }

    @Override
    public List<TreeFile> files(String directory) {
        var files = new ArrayList<TreeFile>();
        var unlisted = new ArrayDeque<Entry>();
        Optional.ofNullable(tree.find(directory)).ifPresent(unlisted::add);
        while (!unlisted.isEmpty()) {
            for (var child : tree.children(unlisted.remove().inode())) {
                if (child.isDirectory()) {
                    unlisted.add(child);
                } else {
                    files.add(file(child));
                }
            }
        }
        return files;
    }

    /** Only files and empty directories can be renamed, so the path of a file never changes without its entry. */
    @Override
    public Optional<Set<String>> changedSince(TreeSnapshot other) {
        if (!(other instanceof ReplicaSnapshot(var earlier))) {
            return Optional.empty();
        }
        var paths = new HashSet<String>();
        tree.forEachDifference(earlier, entry -> {
            if (!entry.isDirectory()) {
                paths.add(entry.path());
            }
        });
        return Optional.of(paths);
    }

    private static TreeFile file(Entry entry) {
        return new TreeFile(entry.path(), entry.inode(), entry.version(), entry.mtimeSeconds(), entry.content());
    }
}
