package org.quorate.simulator.invariant;

import org.quorate.clusterfs.tree.Applied;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.node.Client;
import org.quorate.simulator.node.SimulatedNode;

/** I8. Looks for the files themselves, and not at what a tree believes of its guests. */
final class UniqueGuests {
    private final Judge judge;

    UniqueGuests(Judge judge) {
        this.judge = judge;
    }

    void made(SimulatedNode node, Applied applied) {
        if (applied.put().stream().anyMatch(entry -> Client.GUESTS.contains(entry.name()))) {
            has(node, applied.after());
        }
    }

    void has(SimulatedNode node, Tree tree) {
        for (var guest : Client.GUESTS) {
            var places = Client.PLACES.stream()
                    .filter(place -> tree.find(place + "/" + guest) != null)
                    .toList();
            if (places.size() > 1) {
                throw judge.violated(Invariant.I8, node + " has " + guest + " in several directories: " + places);
            }
            if (!places.isEmpty()) {
                judge.checked(Invariant.I8);
            }
        }
    }
}
