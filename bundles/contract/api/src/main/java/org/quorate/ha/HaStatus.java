package org.quorate.ha;

import java.util.List;

/**
 * Describes the HA state as known to this node.
 *
 * @param master name of the node that makes HA decisions; empty if no decision has been needed yet
 * @param nodes sorted by name; empty if there is no master
 * @param services sorted by id
 * @param problem why the configuration is not applied; empty if it is applied
 */
public record HaStatus(String master, List<HaNode> nodes, List<HaService> services, String problem) {
    /** Copies the lists. */
    public HaStatus {
        nodes = List.copyOf(nodes);
        services = List.copyOf(services);
    }
}
