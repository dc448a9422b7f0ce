package org.quorate.quorum;

import java.util.Set;
import org.osgi.annotation.versioning.ProviderType;

/** Says why this node's partition may act or may not. A service; thread safe, and answers at once in every state. */
@ProviderType
public interface QuorumExplainer {
    /**
     * The count at this moment.
     *
     * @param without members that are supposed to fail now, all at once; empty: nobody
     * @throws IllegalArgumentException if one of them is not configured; the message names those who are
     */
    QuorumExplanation explain(Set<Integer> without);
}
