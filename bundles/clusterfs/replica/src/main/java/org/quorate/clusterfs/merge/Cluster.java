package org.quorate.clusterfs.merge;

import java.util.Map;

/**
 * Identifies a cluster by what {@code corosync.conf} says about it.
 *
 * @param nodes node ids by node name
 */
public record Cluster(String name, Map<String, Integer> nodes) {
    /** Keeps a copy of the map. */
    public Cluster {
        nodes = Map.copyOf(nodes);
    }

    /**
     * Returns whether this is another cluster than the active one, rather than an earlier state of it. A cluster can be renamed or
     * change its nodes, but not both at once, and a node keeps its id.
     *
     * @param self the name of the local node
     */
    public boolean isForeignTo(Cluster active, String self) {
        if (!name.equals(active.name)) {
            return !nodes.equals(active.nodes);
        }
        boolean sharesPeer =
                nodes.keySet().stream().anyMatch(node -> !node.equals(self) && active.nodes.containsKey(node));
        var id = nodes.get(self);
        return !sharesPeer && id != null && !id.equals(active.nodes.get(self));
    }
}
