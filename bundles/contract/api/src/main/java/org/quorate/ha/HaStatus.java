package org.quorate.ha;

import java.util.List;

/**
 * Describes the HA state as known to this node.
 *
 * @param master name of the node that makes HA decisions; empty if no decision has been needed yet
 * @param nodes sorted by name; empty if there is no master
 * @param services sorted by id
 * @param problem why the configuration is not applied, or the status may be wrong; otherwise empty
 */
public record HaStatus(String master, List<HaNode> nodes, List<HaService> services, String problem) {
    /** Begins {@link #problem} while this node has no quorum. */
    public static final String STALE = "this node has no quorum, so the status is stale: it shows the last known state";

    /** Begins {@link #problem} while HA on this node makes no progress, for example because its disk is frozen. */
    public static final String STALLED =
            "HA on this node is stalled, so the status is stale: check the disks of the cluster's nodes";

    /** Copies the lists. */
    public HaStatus {
        nodes = List.copyOf(nodes);
        services = List.copyOf(services);
    }

    /** Returns whether this is only the last known state, which may be wrong. */
    public boolean isStale() {
        return problem.startsWith(STALE) || problem.startsWith(STALLED);
    }
}
