package org.quorate.simulator.invariant;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.quorate.clusterfs.replica.ReplicaEffect;
import org.quorate.clusterfs.tree.Change;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.node.SimulatedNode;

/** I26. No node ever applies a rename that gives a file its final name while acknowledged content is missing from it. */
final class WholeFiles {
    private final Judge judge;

    /** The contents for which a writer has requested a rename, by the temporary name. */
    private final Map<String, Set<String>> complete = new HashMap<>();

    WholeFiles(Judge judge) {
        this.judge = judge;
    }

    void publishes(String temporary, byte[] content) {
        complete.computeIfAbsent(temporary, _ -> new HashSet<>()).add(text(content));
    }

    void made(SimulatedNode node, ReplicaEffect.Made made) {
        if (made.change() instanceof Change.Rename(var from, var to) && complete.containsKey(from)) {
            var content = text(made.applied().put().getFirst().content());
            if (!complete.get(from).contains(content)) {
                throw judge.violated(
                        Invariant.I26, node + " replaced " + to + " with the incomplete '" + content + "'");
            }
            judge.checked(Invariant.I26);
        }
    }

    private static String text(byte[] content) {
        return new String(content, StandardCharsets.US_ASCII);
    }
}
