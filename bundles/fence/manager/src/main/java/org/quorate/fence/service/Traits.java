package org.quorate.fence.service;

import java.util.Set;
import org.quorate.spi.fence.AgentAction;

/**
 * What an agent declares about its actions.
 *
 * @param fabric whether it isolates the node instead of cutting its power
 * @param offIsProof whether a successful OFF needs no status query
 */
record Traits(boolean fabric, Set<AgentAction> actions, boolean offIsProof, boolean unfencesAtStart) {
    Traits {
        actions = Set.copyOf(actions);
    }

    boolean supports(AgentAction action) {
        return actions.contains(action);
    }

    /** Returns whether the agent can fence a node and establish the result. */
    boolean canFence() {
        return supports(AgentAction.OFF) && (offIsProof || supports(AgentAction.STATUS));
    }
}
