package org.quorate.health;

import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/** The results of all health checks. The methods read memory: they run no check, wait for no node and work without quorum. Thread safe. */
@ProviderType
public interface Health {
    /** Tags a check that fails if the node should be restarted. */
    String LIVE = "live";

    /** Tags a check that fails if the node should not receive work. */
    String READY = "ready";

    /** Returns the results of this node's checks, sorted by name. */
    List<CheckResult> local();

    /** Returns the findings of all nodes, worst first. A node that does not report is a finding too. */
    List<ClusterFinding> cluster();
}
