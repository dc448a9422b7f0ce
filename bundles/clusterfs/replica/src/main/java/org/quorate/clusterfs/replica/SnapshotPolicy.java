package org.quorate.clusterfs.replica;

import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;

/**
 * When and in which portions a tree is transferred in the background. Sizes are content plus an allowance per entry.
 * Members need not agree on the values.
 *
 * @param minBytes minimum size of a tree that is offered as a snapshot; a smaller one is sent while writers wait
 * @param batchBytes size after which the donor waits for the next request
 */
public record SnapshotPolicy(long minBytes, long batchBytes) {
    /** The policy of a real node. A change of the donor queues behind one batch at most. */
    public static final SnapshotPolicy DEFAULT = new SnapshotPolicy(4 << 20, 1 << 20);

    private static final int ENTRY_BYTES = 64;

    static long size(Tree tree) {
        return tree.bytes() + (long) ENTRY_BYTES * (tree.entries() - 1);
    }

    static long size(Entry entry) {
        return entry.size() + (long) ENTRY_BYTES;
    }
}
