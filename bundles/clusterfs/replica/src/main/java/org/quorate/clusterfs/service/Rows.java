package org.quorate.clusterfs.service;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.quorate.clusterfs.tree.DamagedTreeException;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Guests;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeLoader;
import org.quorate.spi.store.Durability;
import org.quorate.spi.store.StoreChange;
import org.quorate.spi.store.StoreException;
import org.quorate.spi.store.StoredEntry;
import org.quorate.spi.store.TreeStore;

/** The tree as rows of a store. */
public final class Rows {
    private Rows() {}

    /** The stored tree. A new store gets the row of its version. */
    public static Tree load(TreeStore store) throws StoreException {
        var rows = store.load();
        if (rows.isEmpty()) {
            var tree = Tree.empty();
            store.commit(List.of(new StoreChange.Put(version(tree))), Durability.POWER);
            return tree;
        }
        return tree(rows, store.toString());
    }

    /** The tree of these rows; who has them is for the message if they make none. */
    public static Tree tree(List<StoredEntry> rows, String store) throws StoreException {
        try {
            return TreeLoader.load(entries(rows), Guests.NONE);
        } catch (DamagedTreeException e) {
            var next = "; restore a backup, or move the store away to fetch a copy from the other members";
            throw StoreException.damaged(store + ": " + e.getMessage() + next, e);
        }
    }

    private static Collection<Entry> entries(List<StoredEntry> rows) {
        var entries = new ArrayList<Entry>(rows.size());
        for (var row : rows) {
            var kind = row.type() == StoredEntry.DIRECTORY ? Entry.Kind.DIRECTORY : Entry.Kind.FILE;
            entries.add(Entry.row(
                    row.inode(),
                    row.parent(),
                    row.version(),
                    row.writer(),
                    row.mtimeSeconds(),
                    kind,
                    row.name(),
                    row.data()));
        }
        return entries;
    }

    /** Every row of a tree. */
    static List<StoredEntry> all(Tree tree) {
        var entries = new ArrayList<Entry>(tree.entries());
        entries.add(tree.root());
        tree.inodes().forEach(entries::add);
        return new MappedList<>(entries, entry -> entry.isRoot() ? version(tree) : of(entry));
    }

    /** Whether a row says what it should. The version's row may be of either type, and without a checksum. */
    static boolean isSame(StoredEntry row, StoredEntry expected) {
        return row.inode() == expected.inode()
                && row.parent() == expected.parent()
                && row.version() == expected.version()
                && row.writer() == expected.writer()
                && row.mtimeSeconds() == expected.mtimeSeconds()
                && (row.type() == expected.type() || row.inode() == 0)
                && row.name().equals(expected.name())
                && (Arrays.equals(row.data(), expected.data()) || row.inode() == 0 && row.data().length == 0);
    }

    /** Returns the row of any entry but the root, with a copy of its content: stores and recorders are plugins. */
    public static StoredEntry of(Entry entry) {
        int type = entry.isDirectory() ? StoredEntry.DIRECTORY : StoredEntry.FILE;
        return new StoredEntry(
                entry.inode(),
                entry.parent(),
                entry.version(),
                entry.writer(),
                entry.mtimeSeconds(),
                type,
                entry.name(),
                entry.content().clone());
    }

    /** The root has no row but the one that carries the version of the tree, and the checksum of all rows. */
    public static StoredEntry version(Tree tree) {
        var root = tree.versionRow();
        return new StoredEntry(
                0,
                0,
                root.version(),
                root.writer(),
                root.mtimeSeconds(),
                StoredEntry.FILE,
                StoredEntry.VERSION_ROW,
                root.content());
    }
}
