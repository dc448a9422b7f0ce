package org.quorate.storage;

import java.util.List;

/**
 * The DRBD resources of the cluster.
 *
 * @param resources sorted by name
 * @param errors one message for each node whose resources cannot be read
 */
public record DrbdStatus(List<Resource> resources, List<String> errors) {
    /** Copies the lists. */
    public DrbdStatus {
        resources = List.copyOf(resources);
        errors = List.copyOf(errors);
    }

    /**
     * One resource.
     *
     * @param state {@code connected}, {@code synchronizing}, {@code degraded}, {@code split-brain}, {@code unrelated},
     *     {@code link-down}, {@code disconnected}, {@code peer-missing} or {@code down}
     * @param problem what is wrong; empty if nothing is
     * @param remedy the operator's next step; empty if there is no problem
     * @param copies one for each online node that has the resource, sorted by node
     */
    public record Resource(String name, String state, String problem, String remedy, List<NodeCopy> copies) {
        /** Copies the list. */
        public Resource {
            copies = List.copyOf(copies);
        }
    }

    /**
     * A resource on one node, in the terms of {@code drbdsetup status}. Commas separate the values of several peers or volumes. The role
     * of a resource that is configured but not started is {@code Down}, and its other values are empty.
     */
    public record NodeCopy(String node, String role, String connection, String disk, String replication) {}
}
