package org.quorate.events.observe;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.ring.QuarantinedNode;

/** Derives events from snapshots of the quarantined nodes. Not thread safe. */
public final class QuarantineTracker {
    private final Recording log;
    private final Map<Integer, State> known = new HashMap<>();

    private record State(QuarantinedNode node, long sinceNanos) {}

    /** Creates a tracker that knows no quarantine. */
    public QuarantineTracker(Recording log) {
        this.log = log;
    }

    /** Records what has changed since the previous snapshot. */
    public void observe(List<QuarantinedNode> nodes, long nanos) {
        for (var state : List.copyOf(known.values())) {
            var ended = state.node();
            if (nodes.stream().noneMatch(node -> node.nodeId() == ended.nodeId())) {
                known.remove(ended.nodeId());
                log.record(Occurrence.of(
                                EventTypes.MEMBER_RELEASED,
                                Severity.INFO,
                                "the quarantine of " + ended.name() + " has ended")
                        .with("peer", ended.name())
                        .with(EventTypes.DURATION, (nanos - state.sinceNanos()) / 1_000_000));
            }
        }
        for (var node : nodes) {
            var before = known.get(node.nodeId());
            if (before == null || !before.node().cause().equals(node.cause())) {
                known.put(node.nodeId(), new State(node, before == null ? nanos : before.sinceNanos()));
                log.record(Occurrence.of(EventTypes.MEMBER_QUARANTINED, Severity.WARNING, node.problem())
                        .with("peer", node.name())
                        .with("symptom", node.cause())
                        .with("probation_ms", node.probation().toMillis()));
            }
        }
    }
}
