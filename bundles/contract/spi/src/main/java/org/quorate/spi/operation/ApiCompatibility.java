package org.quorate.spi.operation;

import org.osgi.annotation.versioning.ProviderType;

/** Selects the behavior of routes that were corrected to match Proxmox VE. An OSGi service; thread safe. */
@ProviderType
public interface ApiCompatibility {
    /** Returns whether this node is set to answer as Quorate 0.2.0 did. The setting can change between calls. */
    boolean isLegacy();
}
