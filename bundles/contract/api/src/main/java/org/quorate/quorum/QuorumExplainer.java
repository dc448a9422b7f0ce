package org.quorate.quorum;

import java.util.Set;
import org.osgi.annotation.versioning.ProviderType;

/** Explains why this node's partition is or is not quorate. Registered as a service; thread safe and never blocks. */
@ProviderType
public interface QuorumExplainer {
    /**
     * Explains the current vote tally, or the tally after a hypothetical failure.
     *
     * @param without ids of members that are assumed to fail simultaneously, with 0 for the QDevice or quorum disk;
     *     empty for the actual state
     * @throws IllegalArgumentException if one of the nodes is not configured; the message lists the configured nodes
     */
    QuorumExplanation explain(Set<Integer> without);
}
