package org.quorate.simulator.ha;

import org.quorate.quorum.votes.DeviceVote;

/** A QNetd server with one vote. It votes for the ring of a favoured node, and withdraws its vote from the other rings first. */
final class QuorumDevice {
    private final RingWorld world;

    /** The index of that node. If the node is down, the next one that is up takes its place. */
    private int favoured;

    QuorumDevice(RingWorld world) {
        this.world = world;
    }

    void favour(int index) {
        favoured = index;
        decideSoon();
    }

    /** Decides again after a round trip. */
    void decideSoon() {
        if (world.plan.layout().hasQuorumDevice()) {
            world.after(world.chance.between(1, 200), this::decide);
        }
    }

    private void decide() {
        var nodes = world.cluster.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            var chosen = nodes.get((favoured + i) % nodes.size());
            if (chosen.isAlive()) {
                var ring = chosen.ring();
                nodes.stream()
                        .filter(node -> !node.ring().equals(ring))
                        .forEach(node -> node.deviceVotes(DeviceVote.AGAINST));
                nodes.stream()
                        .filter(node -> node.ring().equals(ring))
                        .forEach(node -> node.deviceVotes(DeviceVote.FOR));
                return;
            }
        }
    }
}
