package org.quorate.clusterfs.tree;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes a tree of rows in any order, or says which row does not fit. */
public final class TreeLoader {
    /**
     * Characters of all paths: short rows that are each inside the one before would fill the memory. Above what may be asked for, by
     * 16,000 of the longest paths, as changes that are under way together do not know of each other.
     */
    private static final long MAX_PATHS = Tree.MAX_PATH_CHARACTERS + (64 << 20);

    private final Map<Long, Entry> rows = new HashMap<>();
    private final Map<Long, List<Entry>> byParent = new HashMap<>();
    private final Entry root;
    private final byte[] checksum;
    private Guests guests;
    private long paths;

    private TreeLoader(Collection<Entry> all, Guests noGuests) throws DamagedTreeException {
        guests = noGuests;
        for (var row : all) {
            if (rows.put(row.inode(), row) != null) {
                throw new DamagedTreeException("inode " + row.inode() + " exists twice");
            }
        }
        var top = rows.get(0L);
        if (top == null) {
            throw new DamagedTreeException("the row of inode 0, which carries the version, is missing");
        }
        if (top.version() < 0 || top.version() > Tree.MAX_VERSION) {
            throw damaged(top, "has version " + top.version());
        }
        root = Entry.root(top.version(), top.writer(), top.mtimeSeconds());
        checksum = top.content();
        for (var row : all) {
            if (row.inode() != 0) {
                check(row);
                byParent.computeIfAbsent(row.parent(), _ -> new ArrayList<>()).add(row);
            }
        }
    }

    /**
     * A tree of these rows.
     *
     * @param rows the one with inode 0 is the root, whatever its name; if it has content, that is the checksum of
     *     {@link Tree#versionRow}. pmxcfs writes none.
     * @param before whose counters of guests go on
     */
    public static Tree load(Collection<Entry> rows, Guests before) throws DamagedTreeException {
        var loader = new TreeLoader(rows, before.emptied());
        var tree = loader.tree();
        if (!loader.matchesChecksum(tree)) {
            throw new DamagedTreeException(
                    "its rows do not match the checksum in row 0 (if they were edited on purpose, set its data to NULL)");
        }
        return tree;
    }

    private boolean matchesChecksum(Tree tree) {
        return checksum.length == 0 || Arrays.equals(checksum, tree.versionRow().content());
    }

    private void check(Entry row) throws DamagedTreeException {
        if (row.inode() < 0 || row.inode() > root.version()) {
            throw damaged(row, "has an inode above the version of the tree, " + root.version());
        }
        if (row.name().isEmpty() || row.name().indexOf('/') >= 0 || row.name().indexOf(0) >= 0) {
            throw damaged(row, "has no usable name");
        }
        if (row.isDirectory() && row.size() > 0) {
            throw damaged(row, "is a directory with content");
        }
        var parent = row.parent() == 0 ? root : rows.get(row.parent());
        if (parent == null) {
            throw damaged(row, "is in directory " + row.parent() + ", which is missing");
        }
        if (!parent.isDirectory()) {
            throw damaged(row, "is in " + row.parent() + ", which is not a directory");
        }
    }

    private Tree tree() throws DamagedTreeException {
        var byPlace = new ArrayList<Entry>(rows.size());
        var directories = new ArrayDeque<Entry>(List.of(root));
        while (!directories.isEmpty()) {
            var directory = directories.remove();
            var children = byParent.get(directory.inode());
            if (children != null) {
                children.sort(Comparator.comparing(Entry::name));
                Entry before = null;
                for (var row : children) {
                    var entry = place(row, directory, before);
                    byPlace.add(entry);
                    if (entry.isDirectory()) {
                        directories.add(entry);
                    }
                    before = entry;
                }
            }
        }
        if (byPlace.size() + 1 != rows.size()) {
            throw new DamagedTreeException("directories form a cycle that is not reachable from the root");
        }
        byPlace.sort(Comparator.comparingLong(Entry::parent)); // stable: the names of a directory stay in order
        var byInode = new ArrayList<>(byPlace);
        byInode.sort(Comparator.comparingLong(Entry::inode));
        return Tree.of(root, byInode, byPlace, guests);
    }

    /** @param before its neighbour in that directory, by name */
    private Entry place(Entry row, Entry directory, @Nullable Entry before) throws DamagedTreeException {
        var entry = row.below(directory);
        paths += entry.path().length();
        if (paths > MAX_PATHS) {
            throw new DamagedTreeException("its paths have more than " + MAX_PATHS + " characters");
        }
        if (before != null && before.name().equals(entry.name())) {
            throw damaged(entry, "has the name of another entry of its directory");
        }
        var guest = entry.isDirectory() ? null : GuestConfig.of(entry.path());
        if (guest != null && guests.config(guest.id()) != null) {
            throw damaged(entry, "configures guest " + Integer.toUnsignedString(guest.id()) + " a second time");
        }
        guests = guests.with(guest);
        return entry;
    }

    private static DamagedTreeException damaged(Entry row, String what) {
        return new DamagedTreeException("row " + row.inode() + " ('" + row.path() + "') " + what);
    }
}
