package org.quorate.storage;

import org.osgi.annotation.versioning.ProviderType;

/** Reports the DRBD resources of the cluster. An OSGi service; thread safe. Works without quorum. */
@ProviderType
public interface Drbd {
    /** Returns what the nodes last published, which they do every few seconds. Does not block. */
    DrbdStatus status();
}
