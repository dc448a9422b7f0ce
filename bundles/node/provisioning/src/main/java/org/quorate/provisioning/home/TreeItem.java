package org.quorate.provisioning.home;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Tree;

/** A file or directory that is copied into or out of the cluster file system.
 *
 * @param path without a leading slash
 * @param mtimeSeconds unsigned
 * @param content null for a directory */
public record TreeItem(String path, int mtimeSeconds, byte @Nullable [] content) {
    public boolean isDirectory() {
        return content == null;
    }

    /** Lists all entries, each directory before its contents. */
    public static List<TreeItem> of(Tree tree) {
        var items = new ArrayList<TreeItem>();
        add(tree, 0, items);
        return items;
    }

    private static void add(Tree tree, long directory, List<TreeItem> items) {
        for (var entry : tree.children(directory)) {
            items.add(new TreeItem(entry.path(), entry.mtimeSeconds(), entry.isDirectory() ? null : entry.content()));
            if (entry.isDirectory()) {
                add(tree, entry.inode(), items);
            }
        }
    }
}
