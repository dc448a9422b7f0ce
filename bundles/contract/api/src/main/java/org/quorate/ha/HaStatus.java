package org.quorate.ha;

import java.util.List;

/**
 * All of it, as this node knows it.
 *
 * @param master name of the node that decides; empty if there was nothing to decide yet
 * @param nodes by name; none then
 * @param services by id
 * @param problem why what is written in the configuration is not followed; empty if it is
 */
public record HaStatus(String master, List<HaNode> nodes, List<HaService> services, String problem) {
    /** Takes copies of the lists. */
    public HaStatus {
        nodes = List.copyOf(nodes);
        services = List.copyOf(services);
    }
}
