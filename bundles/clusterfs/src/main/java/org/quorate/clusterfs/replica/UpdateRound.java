package org.quorate.clusterfs.replica;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.DamagedTreeException;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeIndex;
import org.quorate.clusterfs.tree.TreeLoader;

/** Collects entries of the leader's tree until this node's own tree can become the same. */
final class UpdateRound {
    private final Member leader;
    private final TreeIndex index;

    /** By their position in the index. */
    private final @Nullable Entry[] received;

    UpdateRound(Member leader, TreeIndex index) {
        this.leader = leader;
        this.index = index;
        this.received = new Entry[index.size()];
    }

    Member leader() {
        return leader;
    }

    /**
     * Keeps those that are in the leader's tree, so that it bounds what is kept.
     *
     * @return whether all are
     */
    boolean addAll(List<Entry> entries) {
        boolean all = true;
        for (var entry : entries) {
            int at = index.find(entry.inode());
            if (at >= 0 && index.matches(at, entry)) {
                received[at] = entry;
            } else {
                all = false;
            }
        }
        return all;
    }

    /** The leader's tree, or why it cannot be had; nothing is done then. */
    ReplicaEffect.Replaced finish(Tree own) throws DamagedTreeException {
        var rows = new ArrayList<Entry>(index.size());
        for (int i = 0; i < index.size(); i++) {
            var entry = received[i];
            rows.add(entry != null ? entry : kept(own, i));
        }
        var tree = TreeLoader.load(rows, own.guests());
        if (!tree.index().equals(index)) {
            throw new DamagedTreeException("the entries do not give the leader's index");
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
        return new ReplicaEffect.Replaced(own, tree, List.copyOf(put), List.copyOf(removed));
    }

    /** What was not sent is as this node has it. */
    private Entry kept(Tree own, int at) throws DamagedTreeException {
        var entry = own.entry(index.inode(at));
        if (entry == null || !index.matches(at, entry)) {
            throw new DamagedTreeException("the leader did not send inode " + index.inode(at));
        }
        return entry;
    }
}
