package org.quorate.guest;

import java.time.Duration;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/** Gives HA, migration and replication exclusive access to a guest on this node. Checks no privileges. An OSGi service; thread safe. */
@ProviderType
public interface GuestControl {
    /**
     * Waits until no other operation of this node uses a guest, and reserves it. The guest may belong to any node.
     *
     * @param operation names the holder in the messages that other callers get
     * @throws GuestException if the guest does not exist, or is still in use after the timeout
     */
    GuestHandle acquire(long id, String operation, Duration timeout) throws GuestException, InterruptedException;

    /** Returns the state of a guest's process on this node, whichever node owns the guest; empty if there is none. Reserves nothing. */
    Optional<GuestActivity> activity(String type, long id) throws GuestException, InterruptedException;
}
