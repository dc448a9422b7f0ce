package org.quorate.ring;

import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/** Sends administrative requests to ring members, including corosync nodes. Can be called from any thread. */
@ProviderType
public interface RingControl {
    /**
     * Asks all members, including this node, to reload {@code corosync.conf}. Returns once the request is submitted.
     */
    void reload();

    /**
     * Asks a node to exit immediately and permanently. Returns once the request is submitted.
     *
     * @param reason text for the log of that node; long text is truncated
     * @return false if the node is not a ring member, in which case nothing is sent
     */
    boolean kill(int nodeId, String reason);

    /**
     * Tests whether this node can switch to a transport while the ring runs, by opening it alongside the active one. Changes nothing,
     * and does not test whether the transport reaches other nodes. May block for a few seconds.
     *
     * @param name a value of {@code totem.transport}
     * @return the problem and its remedy; empty if there is none
     */
    default Optional<String> checkTransport(String name) {
        return Optional.empty();
    }

    /**
     * Returns why the ring has not completed the change to the active configuration, such as the members that it does not reach over a new
     * transport. The result is empty once this node has seen all members switch. May block for a few seconds.
     */
    default Optional<String> pendingChange() {
        return Optional.empty();
    }
}
