package org.quorate.simulator.invariant;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.World;

/**
 * Finds the connected majority that has no fault of its own. There is none if the faults leave a choice, as one cut link among three
 * nodes does, because the ring may then keep either side.
 */
final class NodeHealth {
    private static final long SICK = Long.MAX_VALUE;

    private final World world;
    private final int[] votes;
    private final int[] lives;
    private final long[] healthySince;

    /** Whether a quorum device completes the quorum of these nodes. */
    private Predicate<Collection<SimulatedNode>> isBacked = _ -> false;

    NodeHealth(World world) {
        var setting = world.setting();
        this.world = world;
        this.votes = setting.ids().stream()
                .mapToInt(id -> setting.votes(id).localVotes())
                .toArray();
        this.lives = new int[votes.length];
        this.healthySince = new long[votes.length];
        Arrays.fill(healthySince, SICK);
    }

    void useDevice(Predicate<Collection<SimulatedNode>> backs) {
        isBacked = backs;
    }

    /** Takes in the present faults. */
    void review() {
        var working = world.nodes().stream().filter(this::works).toList();
        var connected = working.stream()
                .filter(node -> isMajority(peers(node, working)))
                .toList();
        boolean unique =
                connected.stream().allMatch(node -> peers(node, connected).size() == connected.size());
        for (var node : world.nodes()) {
            int i = node.index();
            if (!unique || !connected.contains(node)) {
                healthySince[i] = SICK;
            } else if (healthySince[i] == SICK || lives[i] != node.life()) {
                healthySince[i] = world.now();
            }
            lives[i] = node.life();
        }
    }

    private boolean works(SimulatedNode node) {
        return node.runs()
                && !world.nemesis().sickNodes().contains(node)
                && node.disk().isHealthy()
                && !node.tree().isBroken()
                && node.tree().mayVote();
    }

    private List<SimulatedNode> peers(SimulatedNode node, List<SimulatedNode> among) {
        var network = world.network();
        return among.stream()
                .filter(other -> network.link(node.index(), other.index()).isHealthy()
                        && network.link(other.index(), node.index()).isHealthy())
                .toList();
    }

    /** Returns whether the node has been in the healthy majority at each review since that time. */
    boolean isHealthySince(SimulatedNode node, long time) {
        return healthySince[node.index()] <= time;
    }

    boolean isMajority(Collection<SimulatedNode> nodes) {
        return 2 * nodes.stream().mapToInt(node -> votes[node.index()]).sum()
                        > Arrays.stream(votes).sum()
                || isBacked.test(nodes);
    }
}
