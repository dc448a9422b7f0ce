package org.quorate.ha.config;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Where services may run, and with which others.
 *
 * @param holds by service: why its placement is not known, so that it must not be started or moved
 */
public record Rules(List<NodeAffinity> nodes, List<ResourceAffinity> resources, Map<String, String> holds) {
    /** None. */
    public static final Rules NONE = new Rules(List.of(), List.of());

    /** Takes copies. */
    public Rules {
        nodes = List.copyOf(nodes);
        resources = List.copyOf(resources);
        holds = Map.copyOf(holds);
    }

    /** Creates rules without holds. */
    public Rules(List<NodeAffinity> nodes, List<ResourceAffinity> resources) {
        this(nodes, resources, Map.of());
    }

    /** Returns whether no strict rule or restricted group keeps a service off a node. */
    public boolean allows(String service, String node) {
        return nodes.stream().noneMatch(rule -> rule.forbids(service, node));
    }

    /**
     * Services that are to run on some nodes.
     *
     * @param nodes with their priorities; the highest of those that are there is taken
     * @param strict whether they may run nowhere else; else other nodes have the lowest priority
     * @param group whether this stands for a group in {@code ha/groups.cfg}
     */
    public record NodeAffinity(
            String name, Set<String> services, Map<String, Integer> nodes, boolean strict, boolean group) {
        /** Takes copies. */
        public NodeAffinity {
            services = Set.copyOf(services);
            nodes = Map.copyOf(nodes);
        }

        /** Creates a rule of {@code ha/rules.cfg}. */
        public NodeAffinity(String name, Set<String> services, Map<String, Integer> nodes, boolean strict) {
            this(name, services, nodes, strict, false);
        }

        /** Returns whether this keeps a service off a node. */
        public boolean forbids(String service, String node) {
            return strict && services.contains(service) && !nodes.containsKey(node);
        }

        /** Names the rule or group in a message. */
        public String description() {
            return (group ? "the group '" : "the rule '") + name + "'";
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
