package org.quorate.clusterfs.replica;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.DamagedTreeException;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeLoader;

/** Collects entries of the leader's tree until this node's own tree can become the same. */
final class UpdateRound {
    private final Verdict verdict;
    private final @Nullable Snapshot snapshot;

    /** The inodes of the leader's tree, ascending; empty until they are known. */
    private long[] inodes = {};

    /** The received entries, at the position of their inode. */
    private @Nullable Entry[] received = {};

    /**
     * The leader's tree, and its difference from this node's.
     *
     * @param put entries that are new or changed, without the root
     */
    record Result(Tree tree, List<Entry> put, List<Entry> removed) {}

    /** @param snapshot has the entries that the leader omits; null if this node's tree has them */
    UpdateRound(Verdict verdict, @Nullable Snapshot snapshot) {
        this.verdict = verdict;
        this.snapshot = snapshot;
        var index = verdict.indexes().get(verdict.summary());
        if (index != null) {
            expect(index.inodes());
        }
    }

    Member leader() {
        return verdict.leader();
    }

    Verdict verdict() {
        return verdict;
    }

    /** Sets the inodes of the leader's tree, before its entries arrive. */
    void expect(long[] ascending) {
        inodes = ascending;
        received = new Entry[ascending.length];
    }

    /**
     * Keeps the entries that are in the leader's tree, which bounds the memory.
     *
     * @return whether all of them are
     */
    boolean addAll(List<Entry> entries) {
        boolean all = true;
        for (var entry : entries) {
            int at = Arrays.binarySearch(inodes, entry.inode());
            if (at >= 0) {
                received[at] = entry;
            } else {
                all = false;
            }
        }
        return all;
    }

    /** Builds the leader's tree from the received entries and this node's own. */
    Result finish(Tree own) throws DamagedTreeException {
        var rows = new ArrayList<Entry>(inodes.length);
        for (int i = 0; i < inodes.length; i++) {
            var entry = received[i];
            rows.add(entry != null ? entry : kept(own, inodes[i]));
        }
        var tree = TreeLoader.load(rows, own.guests());
        var index = tree.index();
        if (!index.summary().equals(verdict.summary())) {
            throw new DamagedTreeException("the entries do not match the leader's index");
        }
        var put = new ArrayList<Entry>();
        int at = 0; // of the root
        for (var entry : tree.inodes()) {
            if (!index.matches(++at, own.entry(entry.inode()))) {
                put.add(entry);
            }
        }
        var removed = new ArrayList<Entry>();
        for (var entry : own.inodes()) {
            if (tree.entry(entry.inode()) == null) {
                removed.add(entry);
            }
        }
        return new Result(tree.atLeast(verdict.minimumVersion()), List.copyOf(put), List.copyOf(removed));
    }

    /** Returns an entry that the leader omitted because this node has it. */
    private Entry kept(Tree own, long inode) throws DamagedTreeException {
        var entry = snapshot != null ? snapshot.entry(inode) : own.entry(inode);
        if (entry == null) {
            throw new DamagedTreeException("the leader did not send inode " + inode);
        }
        return entry;
    }
}
