package org.quorate.health;

import java.util.List;

/**
 * A finding in the report for the whole cluster.
 *
 * @param check the name of the check
 * @param nodes the names of the nodes that have this finding, sorted; empty for a cluster-wide finding
 * @param stale whether the finding is from an earlier run, because the check has no current result
 */
public record ClusterFinding(String check, List<String> nodes, Finding finding, boolean stale) {
    /** Copies the list. */
    public ClusterFinding {
        nodes = List.copyOf(nodes);
    }
}
