package org.quorate.inventory;

import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;
import org.quorate.access.Caller;

/** Looks up the configured nodes. This service is thread safe and does not need quorum. A standalone node lists only itself. */
@ProviderType
public interface NodeDirectory {
    /** Lists the nodes in ascending order of their IDs. */
    List<ClusterNode> nodes();

    /** Returns the node with this name, if there is one. */
    Optional<ClusterNode> find(String name);

    /** Lists the nodes with the metrics that the caller may see. */
    List<NodeSummary> summaries(Caller caller);
}
