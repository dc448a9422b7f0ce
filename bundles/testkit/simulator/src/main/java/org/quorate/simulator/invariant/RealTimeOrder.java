package org.quorate.simulator.invariant;

import java.util.HashSet;
import java.util.Set;
import org.quorate.clusterfs.replica.ReplicaEffect;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.node.Client;
import org.quorate.simulator.node.Request;
import org.quorate.simulator.node.SimulatedNode;

/**
 * I5. Changes have one order (I6); they are linearizable if it is also that of the callers' time (Herlihy and Wing, TOPLAS 12:3, 1990).
 * A reader's tree only goes forward with them, so that it could go back only where another one is taken over. I4 reports the writes
 * that were lost with their databases.
 */
final class RealTimeOrder {
    private final Judge judge;
    private final AcknowledgedSurvives writes;

    /** The writes of a majority whose copy has lost to one that had continued without them. They are missing until their replay, which I4 checks. */
    private final Set<Integer> replayed = new HashSet<>();

    RealTimeOrder(Judge judge, AcknowledgedSurvives writes) {
        this.judge = judge;
        this.writes = writes;
    }

    void acknowledged(SimulatedNode node, Request request) {
        if (!request.isForced()
                || !judge.isOrdered(request)
                || request.after() < 0
                || !writes.isPromised(request.after())
                || replayed.contains(request.after())) {
            return;
        }
        if (!request.isInOrder()) {
            throw judge.violated(
                    Invariant.I5,
                    node + " acknowledged version " + request.version() + " without write " + request.after()
                            + ", which was acknowledged before this change was requested");
        }
        judge.checked(Invariant.I5);
    }

    void replaced(SimulatedNode node, ReplicaEffect.Replaced replaced) {
        for (var entry : replaced.removed()) {
            int number = Client.number(entry.name());
            if (number >= 0 && writes.isPromised(number) && replaced.after().find(entry.path()) == null) {
                if (judge.mayHaveDiverged() && node.tree().willReplay(entry.path())) {
                    replayed.add(number);
                    continue;
                }
                throw judge.violated(
                        Invariant.I5,
                        node + " exposed write " + number
                                + ", which was acknowledged, and then synchronized to a state without it");
            }
        }
        judge.checked(Invariant.I5);
    }
}
