package org.quorate.simulator.invariant;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.node.Client;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.World;

/**
 * I9. The version at which a lock was made is its token. A holder gives up 100 s after it asked, others may take the
 * lock when it was not refreshed for 120 s; so no two believe at once that they hold it.
 */
final class OneHolder {
    private final Judge judge;
    private final World world;
    private final Map<Made, Copies> copies = new HashMap<>();
    private final Map<SimulatedNode, Made> held = new HashMap<>();
    private final StoredRings rings;
    private Made latest = Made.NONE;

    /** A lock: trees that have gone apart have the same versions, made by others. */
    private record Made(long version, int writer) {
        static final Made NONE = new Made(0, 0);
    }

    OneHolder(Judge judge, World world) {
        this.judge = judge;
        this.world = world;
        this.rings = new StoredRings(world);
    }

    void forced(SimulatedNode node, Collection<Entry> put) {
        boolean raised = rings.forced(node, put);
        for (var entry : put) {
            if (entry.path().equals(Client.LOCK)) {
                var one = copies(new Made(entry.inode(), entry.writer()));
                one.onDisk(node, true);
                one.stored(node);
            }
        }
        if (raised) {
            copies.values().forEach(one -> one.stored(node));
        }
    }

    private Copies copies(Made lock) {
        return copies.computeIfAbsent(lock, _ -> new Copies(rings));
    }

    /** What was not on its disk yet is gone. */
    void died(SimulatedNode node) {
        copies.values().forEach(one -> one.died(node));
    }

    /** A lock that was only there is not promised any more. */
    void diskChanged(SimulatedNode node) {
        rings.forget(node);
        copies.values().forEach(one -> one.diskChanged(node, false));
        latest = isKept(latest) ? latest : Made.NONE;
    }

    /** What a node took over counts when the ring in which it did is confirmed. */
    void replaced(SimulatedNode node) {
        rings.forget(node);
    }

    private boolean isKept(Made lock) {
        var some = copies.get(lock);
        return some != null && some.isKept();
    }

    void acquired(SimulatedNode node, long version) {
        for (var other : world.nodes()) {
            if (other == node || !world.client().believesToHold(other)) {
                continue;
            }
            var theirs = held.getOrDefault(other, Made.NONE);
            var text = node + " acquired the lock with version " + version + " while " + other
                    + " holds it with version " + theirs.version();
            if (isKept(theirs)) {
                throw judge.violated(Invariant.I9, text);
            }
            judge.gap(Invariant.I9, text + "; too many nodes crashed before storing the earlier lock");
        }
        if (version <= latest.version() && isKept(latest)) {
            throw judge.violated(
                    Invariant.I9,
                    node + " acquired the lock with version " + version + " after version " + latest.version());
        }
        var made = new Made(version, node.id());
        copies(made).acknowledged(node, world);
        latest = version > latest.version() ? made : latest;
        held.put(node, made);
        judge.checked(Invariant.I9);
    }
}
