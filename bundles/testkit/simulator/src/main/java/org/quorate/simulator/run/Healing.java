package org.quorate.simulator.run;

import java.util.ArrayList;
import java.util.List;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.invariant.Violation;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.Chance;
import org.quorate.simulator.world.World;

/**
 * The end of a run: faults end, for all or for a core that has quorum while the others stay cut off or dead, and the
 * cluster must recover within bounds.
 */
public final class Healing {
    /** I16: so many token timeouts and this on top. */
    private static final int TOKENS = 5;

    private static final long ON_TOP = 2 * World.SECOND;

    /** What the replica's own patience comes to when all that can go wrong before has gone wrong. */
    private static final long REPLICAS = 420 * World.SECOND;

    private static final long STEP = World.SECOND / 10;
    private static final long REST = 15 * World.SECOND;

    private final World world;

    /** Of a world whose time of faults is over. */
    public Healing(World world) {
        this.world = world;
    }

    /** Heals, waits and checks. */
    public void heal() {
        var core = chooseCore(world.chance(5));
        world.note(() -> "nodes without further faults: " + core);
        long begun = world.now();
        long bound = begun + TOKENS * world.setting().tokenMillis() * World.MILLISECOND + ON_TOP;
        for (long probation = 0; world.now() < bound; ) {
            long longest = Math.max(probation, longestProbation(core));
            bound += longest - probation;
            probation = longest;
            world.run(Math.min(bound, world.now() + World.SECOND));
        }
        if (!areInOneRing(core)) {
            throw late(core);
        }
        world.judge().checked(Invariant.I16);
        for (long at = bound; !areSynced(core); at += STEP) {
            if (at - begun > REPLICAS) {
                throw world.judge().violated(Invariant.I18, "not synchronized: " + unsynced(core));
            }
            world.run(at + STEP);
        }
        world.judge().checked(Invariant.I18);
        world.client().end();
        world.run(world.now() + REST);
        world.judge().atRest(core);
    }

    /** A quarantined node must prove itself before it returns, so the bound of I16 includes one probation. */
    private static long longestProbation(List<SimulatedNode> core) {
        return core.stream()
                .flatMap(node -> node.quarantined().stream())
                .filter(what -> core.stream().anyMatch(node -> node.id() == what.node()))
                .mapToLong(what -> what.probationSeconds() * World.SECOND)
                .max()
                .orElse(0);
    }

    /** All, or the first that have a majority of votes; the others are cut off from it. */
    private List<SimulatedNode> chooseCore(Chance chance) {
        world.nemesis().end();
        var all = world.nodes();
        if (all.size() < 3 || !world.setting().majorityIsQuorate() || chance.oneIn(2)) {
            return all;
        }
        int few = 1 + chance.below((all.size() - 1) / 2);
        boolean dead = chance.oneIn(2);
        var part = new int[all.size()];
        var core = new ArrayList<SimulatedNode>();
        var others = new ArrayList<SimulatedNode>();
        int from = chance.below(all.size());
        for (int i = 0; i < all.size(); i++) {
            var node = all.get((from + i) % all.size());
            part[node.index()] = i < few ? 1 : 0;
            (i < few ? others : core).add(node);
        }
        if (2 * core.stream().filter(Healing::mayVote).count() <= all.size()) {
            return all; // what the core has forgotten, only the others know
        }
        if (dead) {
            others.forEach(SimulatedNode::crash);
        }
        world.nemesis().cut(part);
        return core;
    }

    private static boolean mayVote(SimulatedNode node) {
        return node.isAlive() ? node.tree().mayVote() : !node.disk().isOld();
    }

    private static boolean areInOneRing(List<SimulatedNode> core) {
        return core.stream().allMatch(node -> isInOneRing(node, core));
    }

    private Violation late(List<SimulatedNode> core) {
        var node =
                core.stream().filter(one -> !isInOneRing(one, core)).findFirst().orElse(core.getFirst());
        return world.judge()
                .violated(
                        Invariant.I16,
                        node + " is in ring " + node.ring() + " of "
                                + node.members().size() + " nodes, phase "
                                + node.executive().ring().phase() + "; expected one ring with " + core);
    }

    private static boolean isInOneRing(SimulatedNode node, List<SimulatedNode> core) {
        var first = core.getFirst();
        return node.isAlive()
                && node.isOperational()
                && node.executive().isSynchronised()
                && node.ring().equals(first.ring())
                && node.members().size() == core.size()
                && (node.isQuorate() || !core.stream().allMatch(Healing::mayVote));
    }

    private static boolean areSynced(List<SimulatedNode> core) {
        return core.stream().allMatch(Healing::isSynced);
    }

    private static boolean isSynced(SimulatedNode node) {
        return node.executive().isSynchronised()
                && node.isQuorate()
                && node.tree().isSynced()
                && node.tree().isOpen()
                && !node.tree().isMerging();
    }

    private static String unsynced(List<SimulatedNode> core) {
        var text = new StringBuilder();
        for (var node : core) {
            if (!isSynced(node)) {
                var replica = node.tree().replica();
                text.append(node)
                        .append(" (")
                        .append(replica == null ? "no replica" : replica.text())
                        .append(") ");
            }
        }
        return text.toString();
    }
}
