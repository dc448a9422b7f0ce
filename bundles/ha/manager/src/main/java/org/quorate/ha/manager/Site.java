package org.quorate.ha.manager;

import java.util.List;
import java.util.Map;

/**
 * Where a guest is, and where it can go.
 *
 * @param node the node that has its configuration; empty if the guest does not exist
 * @param obstacles by node: why the guest cannot go there, or why its own node cannot manage it
 * @param outcomes by node: the last order that the node has completed
 * @param recoveryOrder the nodes that have copies of its disks, the newest first
 * @param readiness by node: its last check for a start, while the guest waits or the node lacks something
 */
public record Site(
        String node,
        Standing standing,
        Map<String, String> obstacles,
        Map<String, Outcome> outcomes,
        List<String> recoveryOrder,
        Map<String, Readiness> readiness) {
    /** Copies the collections. */
    public Site {
        obstacles = Map.copyOf(obstacles);
        outcomes = Map.copyOf(outcomes);
        recoveryOrder = List.copyOf(recoveryOrder);
        readiness = Map.copyOf(readiness);
    }

    /** Returns what a node has reported; ready if it has reported nothing. */
    public Readiness readinessOf(String name) {
        return readiness.getOrDefault(name, Readiness.READY);
    }

    /** Whether the guest may be taken from its node. */
    public enum Standing {
        /** The node may be running it. */
        HELD,
        /** The node was shut down with {@code shutdown_policy=freeze}, and the guest waits for it without a time limit. */
        FROZEN,
        /** The node was fenced, or has stopped the guest before it shut down. */
        VACATED
    }

    /**
     * The result of an {@link Order}.
     *
     * @param problem why it failed; empty if it succeeded
     */
    public record Outcome(long id, String problem) {}

    /** Returns whether a node has completed its part of an order. */
    public boolean hasCompleted(String name, Order order) {
        var outcome = outcomes.get(name);
        return outcome != null && outcome.id() == order.id();
    }
}
