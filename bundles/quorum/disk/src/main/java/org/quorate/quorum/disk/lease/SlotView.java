package org.quorate.quorum.disk.lease;

import java.util.Set;

/**
 * One node's heartbeat as this node last read it.
 *
 * @param written whether the slot has a valid heartbeat of that node; if not, the remaining fields have no meaning
 * @param live whether the heartbeat may have changed within the timeout
 * @param shared whether the node is known to use the same disk
 * @param silentMillis for how long the heartbeat is known not to have changed
 * @param members the partition that the node reports
 */
public record SlotView(
        int slot,
        int node,
        boolean written,
        boolean live,
        boolean shared,
        long silentMillis,
        Role role,
        Fitness fitness,
        Set<Integer> members) {}
