package org.quorate.simulator.invariant;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.node.Client;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.World;

/**
 * I9. A lock has one holder, and the version that created it is its token. A holder gives the lock up 100 s after its request, and others
 * may take it after 120 s without a refresh.
 */
final class OneHolder {
    private final Judge judge;
    private final World world;
    private final AcknowledgedSurvives writes;

    /** The nodes that have stored each lock, and whose database has not been replaced since. */
    private final Map<Lock, Set<SimulatedNode>> stored = new HashMap<>();

    private final Map<SimulatedNode, Lock> held = new HashMap<>();
    private Lock latest = Lock.NONE;

    /** Copies that have diverged can have the same version from different writers. */
    private record Lock(long version, int writer) {
        static final Lock NONE = new Lock(0, 0);
    }

    OneHolder(Judge judge, World world, AcknowledgedSurvives writes) {
        this.judge = judge;
        this.world = world;
        this.writes = writes;
    }

    void forced(SimulatedNode node, Collection<Entry> put) {
        for (var entry : put) {
            if (entry.path().equals(Client.LOCK)) {
                stored.computeIfAbsent(new Lock(entry.inode(), entry.writer()), _ -> new HashSet<>())
                        .add(node);
            }
        }
    }

    void diskChanged(SimulatedNode node) {
        stored.values().forEach(nodes -> nodes.remove(node));
    }

    private boolean isDestroyed(Lock lock) {
        return writes.majorityWasOutdated()
                || (stored.containsKey(lock) && stored.get(lock).isEmpty());
    }

    /** Partitions without a majority exclude nobody but their own members. */
    void acquiredWithoutMajority(SimulatedNode node) {
        held.remove(node);
    }

    void acquired(SimulatedNode node, long version) {
        for (var other : world.nodes()) {
            var theirs = held.get(other);
            if (other == node || theirs == null || !world.client().believesToHold(other)) {
                continue;
            }
            var text = node + " acquired the lock with version " + version + " while " + other
                    + " holds it with version " + theirs.version();
            if (!isDestroyed(theirs)) {
                throw judge.violated(Invariant.I9, text);
            }
            judge.gap(Invariant.I9, text + "; the earlier lock was lost with the databases that had stored it");
        }
        if (version <= latest.version() && !isDestroyed(latest)) {
            throw judge.violated(
                    Invariant.I9,
                    node + " acquired the lock with version " + version + " after version " + latest.version());
        }
        latest = new Lock(version, node.id());
        held.put(node, latest);
        judge.checked(Invariant.I9);
    }
}
