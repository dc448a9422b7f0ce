package org.quorate.simulator.invariant;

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

    /** By path: the nodes that have stored the deletion, and whose disks have not been replaced since. */
    private final Map<String, Set<SimulatedNode>> deleted = new TreeMap<>();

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
                    world.nodes().stream()
                            .filter(node -> node.disk().isForced()
                                    && Tree.ring(node.disk().version()) == Tree.ring(request.version())
                                    && node.disk().version() >= request.version())
                            .collect(Collectors.toSet()));
        }
    }

    void diskChanged(SimulatedNode node) {
        deleted.values().forEach(holders -> holders.remove(node));
    }

    /** A replay creates an entry as a change, and an older copy that wins brings it along. */
    void made(Applied applied) {
        applied.put().forEach(entry -> checkDeleted(entry.path()));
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
        var holders = deleted.remove(path);
        if (holders != null && !holders.isEmpty() && !writes.majorityWasOutdated()) {
            throw judge.violated(Invariant.I24, path + " exists again after a majority has deleted it");
        } else if (holders != null) {
            judge.gap(Invariant.I24, "the deletion of " + path + " was lost with the databases that had stored it");
        }
    }
}
