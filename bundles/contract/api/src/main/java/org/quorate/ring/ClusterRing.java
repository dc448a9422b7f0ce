package org.quorate.ring;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/** Provides read-only access to the state of this node's ring. */
@ProviderType
public interface ClusterRing {
    /** Returns the current state. Never blocks. */
    RingStatus status();

    /** Returns whether the ring's thread runs a task within the timeout. An engine without such a thread returns true. */
    default boolean respondsWithin(Duration timeout) {
        return true;
    }

    /** Returns the reason for each link of this node that is down because its address is not bound, by link number. */
    default Map<Integer, String> linkProblems() {
        return Map.of();
    }

    /** Returns the nodes from whose addresses packets have failed authentication. Never blocks. */
    default List<AuthenticationFailures> authenticationFailures() {
        return List.of();
    }

    /** Returns the nodes that are quarantined, possibly including this one. Never blocks. */
    default List<QuarantinedNode> quarantined() {
        return List.of();
    }

    /** Returns the diagnosed faults that stall the ring now. Never blocks. */
    default List<RingStall> stalls() {
        return List.of();
    }

    /**
     * Returns whether the client of a quorum device must not compete for its vote, because the nodes that have quarantined this one may
     * need it. The result changes before the ring of the eviction is reported. Never blocks.
     */
    default boolean isBarredFromDevice() {
        return false;
    }

    /** Returns whether this machine may act as the node. It may not while it checks for a duplicate, or after it has given way to one. */
    default boolean isAdmitted() {
        return true;
    }

    /** Returns the other machine with this node's identity, if there is one. Never blocks. */
    default Optional<DuplicateNode> duplicate() {
        return Optional.empty();
    }

    /** Returns how the ring uses the transports of a bundle. Waits a few seconds at most for the ring's thread. */
    default TransportUse transportUse(long bundleId) {
        return TransportUse.UNUSED;
    }
}
