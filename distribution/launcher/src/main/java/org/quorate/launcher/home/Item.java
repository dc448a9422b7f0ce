package org.quorate.launcher.home;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Tree;

/**
 * A file or a directory on its way.
 *
 * @param path as in the tree, without a leading slash
 * @param mtimeSeconds unsigned
 * @param content of a file; null for a directory
 */
public record Item(String path, int mtimeSeconds, byte @Nullable [] content) {
    public boolean isDirectory() {
        return content == null;
    }

    /** All of a tree, directories before what is in them. */
    public static List<Item> of(Tree tree) {
        var items = new ArrayList<Item>();
        add(tree, 0, items);
        return items;
    }

    private static void add(Tree tree, long directory, List<Item> items) {
        for (var entry : tree.children(directory)) {
            items.add(new Item(entry.path(), entry.mtimeSeconds(), entry.isDirectory() ? null : entry.content()));
            if (entry.isDirectory()) {
                add(tree, entry.inode(), items);
            }
        }
    }
}
