package org.quorate.ring;

import java.util.Map;
import org.osgi.annotation.versioning.ProviderType;

/** The ring of this node, for those who look at it. */
@ProviderType
public interface ClusterRing {
    /** The state at this moment; answers at once in every state. */
    RingStatus status();

    /** Returns the reason for each link of this node that is down because its address is not bound, by link number. */
    default Map<Integer, String> linkProblems() {
        return Map.of();
    }
}
