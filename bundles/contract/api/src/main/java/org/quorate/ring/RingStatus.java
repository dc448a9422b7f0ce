package org.quorate.ring;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Holds a snapshot of the ring.
 *
 * @param localNodeId id of this node
 * @param ring the last installed ring; {@link RingId#NONE} before the first
 * @param members node ids of that ring, in ascending unsigned order
 * @param phase the current phase
 * @param transport name of the active transport; empty while there is none
 * @param links one entry for each link to each configured node
 * @param counters totals since startup, named like corosync's {@code stats.srp} keys where an equivalent exists
 */
public record RingStatus(
        int localNodeId,
        RingId ring,
        List<Integer> members,
        RingPhase phase,
        Optional<String> transport,
        List<LinkStatus> links,
        SortedMap<String, Long> counters) {}
