package org.quorate.guest;

import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;
import org.quorate.access.Caller;

/** Moves guests of this node to another node. An OSGi service; thread safe. */
@ProviderType
public interface Migrations {
    /**
     * Checks an operator's request, starts the task and returns its UPID. For a guest that HA manages, the task submits the request to HA.
     *
     * @param type {@code qemu} or {@code lxc}
     * @param parameters {@code online}, {@code restart}, {@code timeout}, {@code with-local-disks}, {@code targetstorage} (also
     *     {@code target-storage}), {@code bwlimit}, {@code migration_type} and {@code migration_network}; an unknown one is refused
     */
    String submit(Caller caller, String type, long id, String target, Map<String, String> parameters)
            throws GuestException, InterruptedException;

    /**
     * Migrates a guest for HA and returns when the migration has ended. Checks no privileges. After a failure, the location of the
     * configuration shows which node has the guest.
     *
     * @param parameters as for {@link #submit}
     */
    void migrate(String type, long id, String target, Map<String, String> parameters, Consumer<String> log)
            throws GuestException, InterruptedException;

    /**
     * Moves a guest for HA as {@link #migrate} does, but stopped. A running guest is shut down only after both nodes have accepted its
     * volumes. Neither node starts it again, whatever the outcome.
     *
     * @param timeout how long the guest may take to shut down before it is stopped by force
     */
    void relocate(String type, long id, String target, Duration timeout, Consumer<String> log)
            throws GuestException, InterruptedException;
}
