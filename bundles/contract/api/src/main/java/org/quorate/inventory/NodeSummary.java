package org.quorate.inventory;

import java.util.Map;

/**
 * A node with its load.
 *
 * @param node the node
 * @param metrics its capacity and load; empty unless the caller has {@code Sys.Audit} on the node
 */
public record NodeSummary(ClusterNode node, Map<String, Object> metrics) {
    /** Copies the metrics. */
    public NodeSummary {
        metrics = Map.copyOf(metrics);
    }
}
