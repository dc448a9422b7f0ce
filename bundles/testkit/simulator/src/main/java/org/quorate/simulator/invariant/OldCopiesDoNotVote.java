package org.quorate.simulator.invariant;

import java.util.Collection;
import org.quorate.clusterfs.replica.Mode;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.quorum.votes.VoteCount;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.World;

/** I21. What a node had is known here from the disks, and not from what nodes tell each other. */
final class OldCopiesDoNotVote {
    private final Judge judge;
    private final World world;
    private final long[] reached;
    private final boolean[] old;

    OldCopiesDoNotVote(Judge judge, World world) {
        this.judge = judge;
        this.world = world;
        this.reached = new long[world.setting().ids().size()];
        this.old = new boolean[reached.length];
    }

    void forced(SimulatedNode node, Collection<Entry> put) {
        for (var entry : put) {
            if (entry.isRoot() && !old[node.index()]) {
                reached[node.index()] = entry.version();
            }
        }
    }

    void restored(SimulatedNode node) {
        reached[node.index()] = node.disk().reached();
    }

    void loaded(SimulatedNode node, long version) {
        old[node.index()] = version < reached[node.index()];
    }

    void votes(SimulatedNode node) {
        var replica = node.tree().replica();
        boolean hasTree = replica != null && (replica.mode() == Mode.SYNCED || replica.mode() == Mode.BEHIND);
        if (replica == null || !hasTree || !hasCaughtUp(node)) {
            throw judge.violated(Invariant.I21, node + " voted before catching up");
        }
        // If it has caught up with a lower version, all databases with the higher one are lost.
        reached[node.index()] = Math.min(reached[node.index()], replica.tree().version());
        old[node.index()] = false;
    }

    private boolean hasCaughtUp(SimulatedNode node) {
        var replica = node.tree().replica();
        if (replica == null || replica.tree().version() >= reached[node.index()]) {
            return replica != null;
        }
        int votes = 0;
        int all = 0;
        boolean allThere = true;
        for (var other : world.nodes()) {
            int has = world.setting().votes(other.id()).localVotes();
            boolean there = replica.members().stream().anyMatch(member -> member.nodeId() == other.id());
            votes += there && !old[other.index()] ? has : 0;
            all += has;
            allThere &= there;
        }
        return allThere || 2 * votes >= all;
    }

    /** A ring has counted, with the votes that its members have told it. */
    void counted(SimulatedNode node, VoteCount count) {
        for (var other : world.nodes()) {
            if (old[other.index()]
                    && other.isAlive()
                    && other.ring().equals(node.ring())
                    && count.members().getOrDefault(other.id(), 0) > 0) {
                throw judge.violated(
                        Invariant.I21, node + " counted the vote of " + other + ", which has an outdated replica");
            }
        }
        judge.checked(Invariant.I21);
    }
}
