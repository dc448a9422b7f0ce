package org.quorate.ha.control;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Tracks the members whose process has joined the ring, but has not started HA yet. Their status files are outdated. Not thread safe. */
final class StartingNodes {
    /** After this time, a node that hangs in its start is treated like any other member without HA. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Ports ports;
    private final Map<String, Announced> starts = new HashMap<>();

    /** When this node first and last saw the announcement. */
    private record Announced(long firstNanos, long lastNanos) {}

    StartingNodes(Ports ports) {
        this.ports = ports;
    }

    /** Updates and returns {@link #contains}. After its announcement ends, a node has the time of one write to replace its status. */
    boolean observe(Partition.Node node, long ring) {
        long now = ports.host().nanos();
        var known = starts.get(node.name());
        if (!node.online()) {
            starts.remove(node.name());
        } else if (ports.host().isStarting(node.id())) {
            starts.put(node.name(), new Announced(known == null ? now : known.firstNanos(), now));
        } else if (known != null
                && (now - known.lastNanos() >= Heartbeats.TIMEOUT.toNanos() || !owesStatus(node, ring))) {
            starts.remove(node.name());
        }
        return contains(node.name());
    }

    /** Nodes write no status while HA has no services. */
    private boolean owesStatus(Partition.Node node, long ring) {
        return !ports.store().plan().services().isEmpty()
                && ports.store()
                        .node(node.name())
                        .filter(status -> status.isCurrent(ring))
                        .isEmpty();
    }

    boolean contains(String node) {
        var known = starts.get(node);
        return known != null && known.lastNanos() - known.firstNanos() < TIMEOUT.toNanos();
    }
}
