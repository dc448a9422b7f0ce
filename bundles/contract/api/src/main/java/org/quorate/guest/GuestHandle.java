package org.quorate.guest;

import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;

/** A guest that {@link GuestControl} has reserved. Any thread may use or close the handle, but only one at a time. */
@ProviderType
public interface GuestHandle extends AutoCloseable {
    /** Returns {@code qemu} or {@code lxc}. */
    String type();

    /** Returns the node whose directory now contains the configuration. */
    String node() throws GuestException;

    /** Reads the current settings, without pending changes, in the form of {@link GuestSpec#settings}. */
    Map<String, String> settings() throws GuestException;

    /**
     * Writes current settings of a guest of this node, even if it is locked or running. Needs quorum.
     *
     * @param changes new values by key; an empty value removes the key
     */
    void update(Map<String, String> changes) throws GuestException, InterruptedException;

    /**
     * Renames the configuration from one node's directory into another's, in one step. Needs quorum.
     *
     * @throws GuestException {@code CONFLICT} if the file was not renamed; {@code FAILED} if the outcome is unknown
     */
    void move(String from, String to) throws GuestException, InterruptedException;

    /**
     * Checks that this node can run the current settings, and activates their volumes.
     *
     * @param overrides values that replace those of the file, such as disks on another storage
     */
    GuestSpec prepare(Map<String, String> overrides) throws GuestException, InterruptedException;

    /** Applies pending changes and starts a guest of this node. Needs quorum, and refuses a locked guest. Does nothing if it runs. */
    void start(Consumer<String> log) throws GuestException, InterruptedException;

    /**
     * Asks the guest to shut down, waits, and deactivates its volumes. Ignores the lock and the owner. Does nothing if it is stopped.
     *
     * @param timeout zero, together with {@code force}, stops the guest at once
     * @param force whether to stop the guest after the timeout instead of failing
     */
    void shutdown(Duration timeout, boolean force, Consumer<String> log) throws GuestException, InterruptedException;

    /** Ends the reservation. */
    @Override
    void close();
}
