package org.quorate.panel;

import java.util.List;
import org.osgi.annotation.versioning.ProviderType;

/** The panels that this node serves. A thread-safe service, which exists while the web console runs. */
@ProviderType
public interface Panels {
    /** Lists the valid panels of the active bundles, ordered by title. */
    List<Panel> list();
}
