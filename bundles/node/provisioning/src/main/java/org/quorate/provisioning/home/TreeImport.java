package org.quorate.provisioning.home;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.clusterfs.service.Rows;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.spi.store.StoreChange;

/** Imports items into a cluster file system under its usual rules. Creates or replaces files, and keeps all other entries. */
public final class TreeImport {
    /** The writer ID that pmxcfs stores for a change that no cluster node made. */
    private static final int NO_WRITER = 0;

    private final Map<Long, Entry> changed = new LinkedHashMap<>();
    private final List<TreeItem> changedItems = new ArrayList<>();
    private final List<String> problems;
    private Tree tree;

    private TreeImport(Tree tree, List<String> problems) {
        this.tree = tree;
        this.problems = problems;
    }

    /** Applies all items and adds every problem to {@code problems}. */
    public static TreeImport of(Tree tree, List<TreeItem> items, List<String> problems) {
        var merge = new TreeImport(tree, problems);
        items.forEach(merge::add);
        return merge;
    }

    /** Returns the items that change something, in order. */
    public List<TreeItem> changedItems() {
        return changedItems;
    }

    /** Returns the changes to commit to the store in one transaction. */
    public List<StoreChange> changes() {
        var changes = new ArrayList<StoreChange>();
        changed.values().forEach(entry -> changes.add(new StoreChange.Put(Rows.of(entry))));
        changes.add(new StoreChange.Put(Rows.version(tree)));
        return changes;
    }

    private void add(TreeItem item) {
        var error = Paths.check(item.path());
        var present = tree.find(item.path());
        if (error != null) {
            problems.add(item.path() + ": " + reason(error));
        } else if (present != null && present.isDirectory() != item.isDirectory()) {
            problems.add(item.path() + ": is a " + (item.isDirectory() ? "file" : "directory")
                    + " in the cluster file system; remove it there");
        } else if (present == null && tree.pathCharacters() + item.path().length() > Tree.MAX_PATH_CHARACTERS) {
            problems.add(item.path() + ": all paths together would have more than " + Tree.MAX_PATH_CHARACTERS
                    + " characters; import less");
        } else if (present == null) {
            create(item);
        } else if (item.content() != null && !isSame(present, item, item.content())) {
            changedItems.add(item);
            write(item, item.content(), present.size());
        }
    }

    private static boolean isSame(Entry present, TreeItem item, byte[] content) {
        return present.mtimeSeconds() == item.mtimeSeconds() && Arrays.equals(present.content(), content);
    }

    private void create(TreeItem item) {
        changedItems.add(item);
        if (item.content() == null) {
            apply(item, new Change.Mkdir(item.path()));
        } else if (apply(item, new Change.Create(item.path())) && item.content().length > 0) {
            write(item, item.content(), 0);
        }
    }

    private void write(TreeItem item, byte[] content, int sizeBefore) {
        if (content.length <= sizeBefore && !apply(item, new Change.Truncate(item.path(), content.length))) {
            return;
        }
        if (content.length > 0) {
            apply(item, new Change.Write(item.path(), 0, content));
        }
    }

    private boolean apply(TreeItem item, Change change) {
        var applied = tree.apply(change, NO_WRITER, item.mtimeSeconds());
        if (applied.error() != null) {
            problems.add(item.path() + ": " + reason(applied.error()));
            return false;
        }
        tree = applied.after();
        applied.put().forEach(entry -> changed.put(entry.inode(), entry));
        return true;
    }

    private static String reason(Errno error) {
        return switch (error) {
            case EEXIST -> "a guest with this id has its configuration elsewhere; remove one of them";
            case EFBIG -> "has more than " + Tree.MAX_FILE_BYTES + " bytes";
            case ENAMETOOLONG -> "has a name of more than 255 bytes, or a path of more than 4095";
            case ENOENT, ENOTDIR -> "its directory cannot be created";
            case EPERM, EIO, EACCES, EBUSY, EISDIR, EINVAL, ENOSPC, ENOTEMPTY ->
                "is not a valid name in the cluster file system";
        };
    }
}
