package org.quorate.simulator.node;

import java.util.OptionalInt;
import org.quorate.clusterfs.replica.Identity;
import org.quorate.clusterfs.tree.Entry;

/** Gives a replica the names of the simulated nodes, and the meaning of the fencing records. */
record NodeNames(SimulatedNode node) implements Identity {
    @Override
    public String nodeName() {
        return node.toString();
    }

    @Override
    public OptionalInt switchedOff(Entry record) {
        return node.world().nodes().stream()
                .filter(other -> other.toString().equals(record.name())
                        && node.observer().provesPowerOff(record))
                .mapToInt(SimulatedNode::id)
                .findFirst();
    }
}
