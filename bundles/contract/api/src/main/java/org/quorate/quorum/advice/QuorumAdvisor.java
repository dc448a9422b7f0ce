package org.quorate.quorum.advice;

import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/**
 * Predicts the impact of an action from the current vote tally, and changes nothing. An action that will be refused has
 * no impact. Registered as a service; thread safe, and blocks only for a faulty plugin, for at most two seconds each.
 */
@ProviderType
public interface QuorumAdvisor {
    /** Returns the state of the quorum device; empty if none is configured, or if a corosync daemon runs it. */
    Optional<DeviceState> device();

    /** Predicts {@link org.quorate.quorum.Quorum#expectVotes}. */
    Impact ofExpecting(int votes);

    /** Predicts {@link org.quorate.quorum.Quorum#setVotes}, whatever the node and the number. */
    Impact ofSettingVotes();

    /** Predicts what happens to the other members when this node stops. */
    Impact ofStopping();

    /** Predicts what happens to this partition when the named node is removed from the configuration. */
    Impact ofRemoving(String node);
}
