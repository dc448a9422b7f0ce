package org.quorate.tree;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The snapshot of an implementation that has none of its own. It copies one file after the other. */
record CopiedSnapshot(Map<String, TreeFile> byPath) implements TreeSnapshot {
    static CopiedSnapshot of(ClusterTree tree) {
        var files = new HashMap<String, TreeFile>();
        copy(tree, 0, "", files);
        return new CopiedSnapshot(files);
    }

    private static void copy(ClusterTree tree, long directory, String prefix, Map<String, TreeFile> files) {
        List<TreeEntry> children;
        try {
            children = tree.list(directory);
        } catch (TreeException _) {
            return; // it was removed meanwhile
        }
        for (var child : children) {
            var path = prefix + child.name();
            if (child.inode() < 0) {
                continue; // not replicated
            }
            if (child.kind() == TreeEntry.Kind.DIRECTORY) {
                copy(tree, child.inode(), path + "/", files);
                continue;
            }
            try {
                files.put(
                        path,
                        new TreeFile(path, child.inode(), child.version(), child.mtimeSeconds(), tree.content(path)));
            } catch (TreeException _) {
                // it was removed meanwhile
            }
        }
    }

    @Override
    public Optional<TreeFile> file(String path) {
        return Optional.ofNullable(byPath.get(path));
    }

    @Override
    public List<TreeFile> files(String directory) {
        var prefix = directory.isEmpty() ? "" : directory + "/";
        return byPath.values().stream()
                .filter(file -> file.path().startsWith(prefix))
                .toList();
    }
}
