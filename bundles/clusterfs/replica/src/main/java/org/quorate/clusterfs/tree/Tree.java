package org.quorate.clusterfs.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** All entries at one version. Immutable, so it can be read and kept by any thread. */
public final class Tree {
    /** Largest file, in bytes; part of the rules that all members share. */
    public static final int MAX_FILE_BYTES = 1 << 20;

    /** Most entries: the index of all goes in two messages, of 64 MiB at most. */
    public static final int MAX_ENTRIES = 3_200_000;

    /**
     * Most characters of all paths together, for who asks for a change. A path holds the names of all directories above, so that few
     * entries could fill the memory.
     */
    public static final long MAX_PATH_CHARACTERS = 128 << 20;

    /** So many versions belong to one ring. Decimal, so that a person can read ring and change from a version. */
    private static final long VERSIONS_OF_A_RING = 1_000_000_000L;

    /** What is above has gone astray: it would leave no room for the changes that follow. */
    public static final long MAX_VERSION = 1L << 62;

    private final Entry root;
    private final PersistentMap<Long, Entry> byInode;
    private final PersistentMap<Place, Entry> byPlace;
    private final Guests guests;
    private final long bytes;
    private final long pathCharacters;

    /** The {@link RowChecksum} of all but the root. */
    private final long rowSum;

    private volatile @Nullable TreeIndex index;

    /** Where an entry is. Ordered by directory, then by name, so that a directory is a range. */
    private record Place(long parent, String name) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            int order = Long.compare(parent, other.parent);
            return order != 0 ? order : name.compareTo(other.name);
        }
    }

    private Tree(
            Entry root,
            PersistentMap<Long, Entry> byInode,
            PersistentMap<Place, Entry> byPlace,
            Guests guests,
            long bytes,
            long pathCharacters,
            long rowSum) {
        this.root = root;
        this.byInode = byInode;
        this.byPlace = byPlace;
        this.guests = guests;
        this.bytes = bytes;
        this.pathCharacters = pathCharacters;
        this.rowSum = rowSum;
    }

    /** A tree with nothing but its root, at version 1. */
    public static Tree empty() {
        return of(Entry.root(1, 0, 0), List.of(), List.of(), Guests.NONE);
    }

    /**
     * Of entries that are known to make a tree.
     *
     * @param byInode all but the root, by ascending inode
     * @param byPlace the same by the inode of their directory, then by name
     */
    static Tree of(Entry root, List<Entry> byInode, List<Entry> byPlace, Guests guests) {
        return new Tree(
                root,
                PersistentMap.of(byInode, Entry::inode),
                PersistentMap.of(byPlace, entry -> new Place(entry.parent(), entry.name())),
                guests,
                byInode.stream().mapToLong(Entry::size).sum(),
                byInode.stream().mapToLong(entry -> entry.path().length()).sum(),
                byInode.stream().mapToLong(RowChecksum::of).sum());
    }

    /** Raised by one with each change. */
    public long version() {
        return root.version();
    }

    /** The root. */
    public Entry root() {
        return root;
    }

    /**
     * What a store keeps as row 0, in one transaction with the other rows: the root, with a checksum of all of them as its content.
     * {@link TreeLoader} compares it.
     */
    public Entry versionRow() {
        var checksum = RowChecksum.bytes(rowSum + RowChecksum.of(root));
        return Entry.row(0, 0, version(), root.writer(), root.mtimeSeconds(), Entry.Kind.FILE, "", checksum);
    }

    /** Number of entries, the root included. */
    public int entries() {
        return byInode.size() + 1;
    }

    /** Sum of all sizes. */
    public long bytes() {
        return bytes;
    }

    /** Sum of the lengths of all paths. */
    public long pathCharacters() {
        return pathCharacters;
    }

    /** Which guests there are. */
    public Guests guests() {
        return guests;
    }

    /** The entry with that inode, or null. */
    public @Nullable Entry entry(long inode) {
        return inode == 0 ? root : byInode.get(inode);
    }

    /** The child of a directory, or null. */
    public @Nullable Entry child(long parent, String name) {
        return byPlace.get(new Place(parent, name));
    }

    /** The entry at a path, or null. Empty components are passed over. */
    public @Nullable Entry find(String path) {
        Entry at = root;
        for (int from = 0; from < path.length(); ) {
            int slash = path.indexOf('/', from);
            int to = slash < 0 ? path.length() : slash;
            if (to > from) {
                at = child(at.inode(), path.substring(from, to));
                if (at == null) {
                    return null;
                }
            }
            from = to + 1;
        }
        return at;
    }

    /** The children of a directory, by name; empty for anything else. */
    public List<Entry> children(long parent) {
        var children = new ArrayList<Entry>();
        for (var entry : byPlace.valuesFrom(new Place(parent, ""))) {
            if (entry.parent() != parent) {
                break;
            }
            children.add(entry);
        }
        return children;
    }

    /** Returns whether the entry with that inode is a directory that is not empty. */
    public boolean hasChildren(long parent) {
        var first = byPlace.valuesFrom(new Place(parent, "")).iterator();
        return first.hasNext() && first.next().parent() == parent;
    }

    /** All entries but the root, by ascending inode. */
    public Iterable<Entry> inodes() {
        return byInode.values();
    }

    /** The same from an inode on. */
    public Iterable<Entry> inodesFrom(long least) {
        return byInode.valuesFrom(least);
    }

    /** Passes on the entries of both trees that the other one does not share, in a time that depends on their number. */
    public void forEachDifference(Tree other, Consumer<Entry> different) {
        byInode.forEachDifference(other.byInode, different);
    }

    /** The highest inode; 0 if there is only the root. */
    public long lastInode() {
        var last = byInode.lastKey();
        return last == null ? 0 : last;
    }

    /** The index of this tree, computed once. */
    public TreeIndex index() {
        var known = index;
        if (known == null) {
            known = TreeIndex.of(this);
            index = known;
        }
        return known;
    }

    /** SHA-256 over all entries with content: what members compare to verify each other. Reads every byte. */
    public byte[] checksum() {
        var sum = Entry.sha256();
        root.sum(sum, true);
        for (var entry : inodes()) {
            entry.sum(sum, true);
        }
        return sum.digest();
    }

    /**
     * Applies one change as pmxcfs does.
     *
     * @param writer node id of the sender
     * @param timeSeconds of the sender, unsigned
     */
    public Applied apply(Change change, int writer, int timeSeconds) {
        return apply(change, writer, timeSeconds, Dialect.PMXCFS);
    }

    /** Applies one change by the rules of the given dialect. */
    public Applied apply(Change change, int writer, int timeSeconds, Dialect dialect) {
        return new Mutation(this, writer, timeSeconds, dialect).apply(change);
    }

    /** The ring whose majority confirmed a tree of that version; 0 for one that no majority has confirmed. */
    public static long ring(long version) {
        return version / VERSIONS_OF_A_RING;
    }

    /**
     * This tree for the changes that are made in a ring: with a version above all that were made in rings before. Itself
     * if it has one of that ring, or no room above. The numbers of rings begin anew when all nodes have lost them; then
     * the next free number is taken.
     *
     * @param ring sequence of the ring
     */
    public Tree inRing(long ring) {
        long own = ring(version());
        long next = ring < own ? own + 1 : ring;
        if (next == own || next > ring(MAX_VERSION) - 1) {
            return this;
        }
        return withRoot(Entry.root(next * VERSIONS_OF_A_RING, root.writer(), root.mtimeSeconds()));
    }

    /** Returns this tree with at least that version. */
    public Tree atLeast(long version) {
        return version <= version() || version > MAX_VERSION
                ? this
                : withRoot(Entry.root(version, root.writer(), root.mtimeSeconds()));
    }

    Tree with(Entry entry) {
        assert !entry.isRoot() : "the root goes with the version";
        var place = new Place(entry.parent(), entry.name());
        var old = byInode.get(entry.inode());
        var places = byPlace;
        long sum = bytes + entry.size();
        long characters = pathCharacters + entry.path().length();
        long rows = rowSum + RowChecksum.of(entry);
        if (old != null) {
            rows -= RowChecksum.of(old);
            sum -= old.size();
            characters -= old.path().length();
            var oldPlace = new Place(old.parent(), old.name());
            places = oldPlace.equals(place) ? places : places.without(oldPlace);
        }
        return new Tree(
                root, byInode.with(entry.inode(), entry), places.with(place, entry), guests, sum, characters, rows);
    }

    Tree without(Entry entry) {
        return new Tree(
                root,
                byInode.without(entry.inode()),
                byPlace.without(new Place(entry.parent(), entry.name())),
                guests,
                bytes - entry.size(),
                pathCharacters - entry.path().length(),
                rowSum - RowChecksum.of(entry));
    }

    Tree with(Guests newGuests) {
        return new Tree(root, byInode, byPlace, newGuests, bytes, pathCharacters, rowSum);
    }

    Tree withRoot(Entry newRoot) {
        return new Tree(newRoot, byInode, byPlace, guests, bytes, pathCharacters, rowSum);
    }
}
