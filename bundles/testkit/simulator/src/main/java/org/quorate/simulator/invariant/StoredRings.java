package org.quorate.simulator.invariant;

import java.util.Arrays;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.World;

/**
 * Which ring each node's disk is of: the one that its majority had confirmed when the node was in it and wrote. What a
 * majority of one ring has on its disks is kept for ever. The same rows taken over in a ring that is not confirmed yet
 * prove nothing: another node may have been in a later ring.
 */
final class StoredRings {
    private final long[] rings;
    private final int[] votes;
    private final int allVotes;

    StoredRings(World world) {
        var setting = world.setting();
        this.votes = setting.ids().stream()
                .mapToInt(id -> setting.votes(id).localVotes())
                .toArray();
        this.rings = new long[votes.length];
        this.allVotes = Arrays.stream(votes).sum();
    }

    /** Rows are on disk, the root among them. Answers whether the disk is of another ring now. */
    boolean forced(SimulatedNode node, Iterable<Entry> put) {
        long before = rings[node.index()];
        for (var entry : put) {
            if (entry.isRoot()) {
                long ring = Tree.ring(entry.version());
                rings[node.index()] = ring == node.ring().sequence() || ring == before ? ring : 0;
            }
        }
        return rings[node.index()] != before;
    }

    void forget(SimulatedNode node) {
        rings[node.index()] = 0;
    }

    /** Whether these nodes, as bits, have more than half of the votes on disks of this node's ring. */
    boolean isKept(long nodes, SimulatedNode like) {
        long ring = rings[like.index()];
        long together = 0;
        for (int i = 0; i < rings.length; i++) {
            together |= rings[i] == ring ? 1L << i : 0;
        }
        return ring != 0 && isMajority(nodes & together);
    }

    /** Whether these nodes, as bits, have more than half of the votes. */
    boolean isMajority(long nodes) {
        int sum = 0;
        for (int i = 0; i < votes.length; i++) {
            sum += (nodes >>> i & 1) == 1 ? votes[i] : 0;
        }
        return 2 * sum > allVotes;
    }
}
