package org.quorate.ha.config;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** Where services may run, and with which others. */
public record Rules(List<NodeAffinity> nodes, List<ResourceAffinity> resources) {
    /** None. */
    public static final Rules NONE = new Rules(List.of(), List.of());

    /** Takes copies. */
    public Rules {
        nodes = List.copyOf(nodes);
        resources = List.copyOf(resources);
    }

    /**
     * Services that are to run on some nodes.
     *
     * @param nodes with their priorities; the highest of those that are there is taken
     * @param strict whether they may run nowhere else; else other nodes have the lowest priority
     */
    public record NodeAffinity(String name, Set<String> services, Map<String, Integer> nodes, boolean strict) {
        /** Takes copies. */
        public NodeAffinity {
            services = Set.copyOf(services);
            nodes = Map.copyOf(nodes);
        }
    }

    /**
     * Services that are to run on one node, or each on another.
     *
     * @param together else apart
     */
    public record ResourceAffinity(String name, Set<String> services, boolean together) {
        /** Takes a copy. */
        public ResourceAffinity {
            services = Set.copyOf(services);
        }
    }
}
