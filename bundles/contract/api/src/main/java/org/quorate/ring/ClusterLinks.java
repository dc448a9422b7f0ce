package org.quorate.ring;

import org.osgi.annotation.versioning.ProviderType;

/** Provides the link status that each node reports for its own links. */
@ProviderType
public interface ClusterLinks {
    /** Returns the latest reports of all nodes. Never blocks. */
    LinkMatrix matrix();
}
