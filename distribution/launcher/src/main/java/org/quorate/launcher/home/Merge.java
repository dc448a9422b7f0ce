package org.quorate.launcher.home;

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

/** Items put into a tree by its own rules: files are made or replaced, and what only the tree has stays. */
public final class Merge {
    /** As pmxcfs writes what no node of a cluster has changed. */
    private static final int NOBODY = 0;

    private final Map<Long, Entry> changed = new LinkedHashMap<>();
    private final List<Item> news = new ArrayList<>();
    private final List<String> problems;
    private Tree tree;

    private Merge(Tree tree, List<String> problems) {
        this.tree = tree;
        this.problems = problems;
    }

    /** Applies all of them, so that all problems are known at once. */
    public static Merge of(Tree tree, List<Item> items, List<String> problems) {
        var merge = new Merge(tree, problems);
        items.forEach(merge::add);
        return merge;
    }

    /** Those that change something, in order. */
    public List<Item> news() {
        return news;
    }

    /** For the store of the tree, in one transaction. */
    public List<StoreChange> changes() {
        var changes = new ArrayList<StoreChange>();
        changed.values().forEach(entry -> changes.add(new StoreChange.Put(Rows.of(entry))));
        changes.add(new StoreChange.Put(Rows.version(tree)));
        return changes;
    }

    private void add(Item item) {
        var wrong = Paths.check(item.path());
        var present = tree.find(item.path());
        if (wrong != null) {
            problems.add(item.path() + ": " + reason(wrong));
        } else if (present != null && present.isDirectory() != item.isDirectory()) {
            problems.add(item.path() + ": is a " + (item.isDirectory() ? "file" : "directory")
                    + " in the tree; remove it there");
        } else if (present == null && tree.pathCharacters() + item.path().length() > Tree.MAX_PATH_CHARACTERS) {
            problems.add(item.path() + ": all paths together would have more than " + Tree.MAX_PATH_CHARACTERS
                    + " characters; import less");
        } else if (present == null) {
            make(item);
        } else if (item.content() != null && !isSame(present, item, item.content())) {
            news.add(item);
            write(item, item.content(), present.size());
        }
    }

    private static boolean isSame(Entry present, Item item, byte[] content) {
        return present.mtimeSeconds() == item.mtimeSeconds() && Arrays.equals(present.content(), content);
    }

    private void make(Item item) {
        news.add(item);
        if (item.content() == null) {
            apply(item, new Change.Mkdir(item.path()));
        } else if (apply(item, new Change.Create(item.path())) && item.content().length > 0) {
            write(item, item.content(), 0);
        }
    }

    private void write(Item item, byte[] content, int sizeBefore) {
        if (content.length <= sizeBefore && !apply(item, new Change.Truncate(item.path(), content.length))) {
            return;
        }
        if (content.length > 0) {
            apply(item, new Change.Write(item.path(), 0, content));
        }
    }

    private boolean apply(Item item, Change change) {
        var applied = tree.apply(change, NOBODY, item.mtimeSeconds());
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
            case EEXIST -> "a guest with this id has its configuration elsewhere; remove one of both";
            case EFBIG -> "has more than " + Tree.MAX_FILE_BYTES + " bytes";
            case ENAMETOOLONG -> "has a name of more than 255 bytes, or a path of more than 4095";
            case ENOENT, ENOTDIR -> "its directory cannot be made";
            case EPERM, EIO, EACCES, EBUSY, EISDIR, EINVAL, ENOSPC, ENOTEMPTY -> "is no name in the tree";
        };
    }
}
