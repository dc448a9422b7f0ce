package org.quorate.simulator.fault;

import org.quorate.simulator.FaultClass;
import org.quorate.simulator.node.LocalMode;
import org.quorate.simulator.world.Chance;
import org.quorate.simulator.world.World;

/** The actions by which an operator makes a minority writable. */
final class OperatorActions {
    private static final long LONGEST_RESCUE = 60 * World.SECOND;
    private static final int MAX_LOCAL_WRITES = 30;

    private final Nemesis nemesis;
    private final World world;

    OperatorActions(Nemesis nemesis, World world) {
        this.nemesis = nemesis;
        this.world = world;
    }

    /** Stops the other nodes, or cuts them off; runs {@code pvecm expected 1}; often stops the node before they return. */
    void forceQuorum(Chance chance) {
        var node = nemesis.any(chance);
        long detected = 3L * world.setting().tokenMillis() * World.MILLISECOND;
        long ends = detected + chance.magnitude(World.SECOND, LONGEST_RESCUE);
        if (chance.oneIn(2)) {
            nemesis.isolate(node, ends);
        } else {
            for (var other : world.nodes()) {
                if (other != node) {
                    other.crash();
                    other.startLater(ends);
                }
            }
        }
        nemesis.later(detected, () -> {
            if (node.runs() && !node.isQuorate()) {
                nemesis.count(FaultClass.FORCED_QUORUM);
                world.note(() -> "pvecm expected 1 on " + node);
                world.judge().forcesQuorum(node);
                node.expectVotes(1);
            }
        });
        if (chance.oneIn(2)) { // a node that returns loses its link again, often before it votes
            nemesis.later(
                    ends + chance.magnitude(World.SECOND / 100, 2 * World.SECOND),
                    () -> nemesis.isolate(nemesis.any(chance), detected));
        }
        if (chance.oneIn(2)) {
            long away = chance.magnitude(World.SECOND, LONGEST_RESCUE);
            nemesis.later(ends - World.MILLISECOND, () -> {
                node.crash();
                node.startLater(away);
            });
        }
    }

    void localMode(Chance chance) {
        var node = nemesis.any(chance);
        int writes = 1 + chance.below(MAX_LOCAL_WRITES);
        node.leave();
        node.crash();

        if (LocalMode.write(node, writes)) {
            nemesis.count(FaultClass.LOCAL_MODE);
            world.note(() -> node + " makes " + writes + " changes in local mode");
        }
        node.startLater(chance.magnitude(World.SECOND, LONGEST_RESCUE));
    }
}
