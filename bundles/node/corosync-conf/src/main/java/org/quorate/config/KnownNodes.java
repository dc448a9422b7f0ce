package org.quorate.config;

import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/** The nodes that there are, and which of them this one is. A service; a node that is in no cluster knows only itself, as node 0. */
@ProviderType
public interface KnownNodes {
    /** Absent in no cluster. */
    Optional<String> clusterName();

    /** With their addresses. */
    ClusterMembers members();
}
