package org.quorate.simulator.invariant;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.clusterfs.tree.Applied;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.node.Client;
import org.quorate.simulator.node.Request;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.World;

/** I24. The clients never create these entries again, so one that exists after its deletion was replayed from an older copy. */
final class DeletionsLast {
    private final Judge judge;
    private final World world;
    private final AcknowledgedSurvives writes;

    private final Map<String, Deletion> deleted = new TreeMap<>();

    /** A deletion, with the nodes that have stored it, and the nodes whose disks have been replaced since. */
    private record Deletion(long version, Set<SimulatedNode> holders, Set<SimulatedNode> destroyed) {
        boolean isDestroyed() {
            return !holders.isEmpty() && destroyed.containsAll(holders);
        }
    }

    DeletionsLast(Judge judge, World world, AcknowledgedSurvives writes) {
        this.judge = judge;
        this.world = world;
        this.writes = writes;
    }

    void acknowledged(Request request) {
        if (request.hasConfirmedMajority()
                && request.change() instanceof Change.Delete(var path)
                && path.startsWith(Client.REVOCABLE)) {
            deleted.put(
                    path,
                    new Deletion(
                            request.version(),
                            world.nodes().stream()
                                    .filter(node -> hasStored(node, request.version()))
                                    .collect(Collectors.toSet()),
                            new HashSet<>()));
        }
    }

    /** Outside the majority, a later ring means another copy. */
    private static boolean hasStored(SimulatedNode node, long version) {
        long stored = node.disk().version();
        return node.disk().isForced()
                && stored >= version
                && (Tree.ring(stored) == Tree.ring(version) || node.tree().hasConfirmedMajority());
    }

    void diskChanged(SimulatedNode node) {
        deleted.values().forEach(deletion -> deletion.destroyed().add(node));
    }

    /** A replay creates an entry as a change, and an older copy that wins brings it along. */
    void made(Applied applied) {
        for (var entry : applied.put()) {
            var deletion = deleted.get(entry.path());
            // A node that lags, or a minority, has not had the deletion yet. The entry must not spread from there.
            if (deletion != null && applied.after().version() > deletion.version()) {
                checkDeleted(entry.path());
            }
        }
    }

    void atRest(List<SimulatedNode> core) {
        var replica = core.getFirst().tree().replica();
        for (var path : List.copyOf(deleted.keySet())) {
            if (replica != null && replica.tree().find(path) != null) {
                checkDeleted(path);
            }
            judge.checked(Invariant.I24);
        }
    }

    private void checkDeleted(String path) {
        var deletion = deleted.remove(path);
        if (deletion != null && !deletion.isDestroyed() && !writes.majorityWasOutdated()) {
            throw judge.violated(Invariant.I24, path + " exists again after a majority has deleted it");
        } else if (deletion != null) {
            judge.gap(Invariant.I24, "the deletion of " + path + " was lost with the databases that had stored it");
        }
    }
}
