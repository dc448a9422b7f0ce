package org.quorate.simulator.invariant;

import java.util.Collection;
import org.quorate.clusterfs.replica.ReplicaEffect;
import org.quorate.clusterfs.tree.Applied;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.World;

/**
 * I12. On a node: with each change by one, never back when it takes over a tree, never back over a restart. The
 * {@code config_version} that it uses never goes back, whatever becomes of its store.
 */
final class VersionsGrow {
    private final Judge judge;
    private final long[] stored;
    private final long[] configured;

    VersionsGrow(Judge judge, World world) {
        this.judge = judge;
        this.stored = new long[world.setting().ids().size()];
        this.configured = new long[stored.length];
    }

    void configured(SimulatedNode node, long version) {
        if (version < configured[node.index()]) {
            throw judge.violated(
                    Invariant.I12,
                    node + " went back from config_version " + configured[node.index()] + " to " + version);
        }
        configured[node.index()] = version;
        judge.checked(Invariant.I12);
    }

    void made(SimulatedNode node, Applied applied) {
        if (applied.after().version() != applied.before().version() + 1) {
            throw violated(node, applied.before(), applied.after());
        }
        judge.checked(Invariant.I12);
    }

    void replaced(SimulatedNode node, ReplicaEffect.Replaced replaced) {
        if (replaced.after().version() < replaced.before().version()) {
            throw violated(node, replaced.before(), replaced.after());
        }
        judge.checked(Invariant.I12);
    }

    void raised(SimulatedNode node, ReplicaEffect.Raised raised) {
        if (raised.after().version() <= raised.before().version()) {
            throw violated(node, raised.before(), raised.after());
        }
        judge.checked(Invariant.I12);
    }

    void forced(SimulatedNode node, Collection<Entry> put) {
        for (var entry : put) {
            if (entry.inode() == 0) {
                stored[node.index()] = entry.version();
            }
        }
    }

    void loaded(SimulatedNode node, Tree tree) {
        if (tree.version() < stored[node.index()]) {
            throw judge.violated(
                    Invariant.I12,
                    node + " started with version " + tree.version() + ", but had stored version "
                            + stored[node.index()]);
        }
        judge.checked(Invariant.I12);
    }

    void restored(SimulatedNode node) {
        configured[node.index()] = 0;
    }

    void diskChanged(SimulatedNode node) {
        stored[node.index()] = 0;
    }

    private Violation violated(SimulatedNode node, Tree before, Tree after) {
        return judge.violated(
                Invariant.I12, node + " went from version " + before.version() + " to " + after.version());
    }
}
