package org.quorate.guest;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.osgi.annotation.versioning.ProviderType;

/** Gives HA, migration and replication exclusive access to a guest on this node. Checks no privileges. An OSGi service; thread safe. */
@ProviderType
public interface GuestControl {
    /**
     * Waits until no other operation of this node uses a guest, and reserves it. The guest may belong to any node. A forced stop
     * interrupts the thread that acquired or last used the handle, which then refuses to start or move the guest.
     *
     * @param operation names the holder in the messages that other callers get
     * @throws GuestException if the guest does not exist, or is still in use after the timeout
     */
    GuestHandle acquire(long id, String operation, Duration timeout) throws GuestException, InterruptedException;

    /**
     * Explains an interrupt of this thread, after it has closed its handle.
     *
     * @return the failure to report if a forced stop has cancelled the operation
     * @throws InterruptedException the argument, if the interrupt has another cause
     */
    default GuestException cancellation(InterruptedException interrupt) throws InterruptedException {
        throw interrupt;
    }

    /** Returns the state of a guest's process on this node, whichever node owns the guest; empty if there is none. Reserves nothing. */
    Optional<GuestActivity> activity(String type, long id) throws GuestException, InterruptedException;

    /**
     * Lists the guests of a type that may have a process on this node, including those of Proxmox VE. All others have no {@link #activity}, so
     * that one call replaces thousands.
     *
     * @return empty if that is unknown, which is the default
     */
    default Optional<Set<Long>> mayRun(String type) throws GuestException, InterruptedException {
        return Optional.empty();
    }

    /**
     * Returns why an automatic start of a guest on this node has to wait: the machine is still starting its storage services, or a
     * storage of the guest is missing. For a guest of another node, only shared storage counts. Reserves nothing, and blocks for up to a
     * minute on a storage that hangs. The default finds no reason.
     */
    default Optional<String> startObstacle(long id) throws GuestException, InterruptedException {
        return Optional.empty();
    }

    /**
     * Returns why a guest of this node must not start without an operator: an absent node may have newer files, and run it too. Reserves
     * nothing. The default finds no reason.
     */
    default Optional<String> staleCopyObstacle(long id) throws GuestException {
        return Optional.empty();
    }
}
