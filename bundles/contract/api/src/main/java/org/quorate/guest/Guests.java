package org.quorate.guest;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.osgi.annotation.versioning.ProviderType;
import org.quorate.access.Caller;

/**
 * Performs an operator's requests on the guests of this node. An OSGi service; thread safe.
 *
 * <p>Each method checks the caller's privileges and its parameters before it returns. A method that returns a UPID has started a
 * {@linkplain org.quorate.tasks.Tasks task}, whose exit status is the result. {@code type} is {@code qemu} or {@code lxc}. The
 * parameters are those of the corresponding route of Proxmox VE's API; an unknown one is refused.
 */
@ProviderType
public interface Guests {
    /** Returns the state of a guest's process; empty if the guest is stopped. Checks no privileges. */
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
     * Creates a guest and the volumes that it requests, and returns the UPID. Nothing remains if the task fails.
     *
     * @param parameters configuration keys, and {@code pool}, {@code start}, {@code storage} and {@code ostemplate}
     */
    String create(Caller caller, String type, long id, Map<String, String> parameters)
            throws GuestException, InterruptedException;

    /**
     * Changes a configuration, completely or not at all. A change that a running guest cannot take becomes pending.
     *
     * @param parameters configuration keys, and {@code delete}, {@code revert}, {@code force}, {@code digest} and {@code skiplock}
     * @param log receives a line for each change
     */
    void configure(Caller caller, String type, long id, Map<String, String> parameters, Consumer<String> log)
            throws GuestException, InterruptedException;

    /**
     * Changes the power state and returns the UPID. For a guest that HA manages, start, stop and shutdown change the requested state.
     *
     * @param action {@code start}, {@code stop}, {@code shutdown}, {@code reboot}, {@code reset}, {@code suspend} or {@code resume}
     * @param parameters {@code timeout}, {@code forceStop} and {@code skiplock}
     */
    String power(Caller caller, String type, long id, String action, Map<String, String> parameters)
            throws GuestException, InterruptedException;

    /**
     * Deletes a stopped guest and the volumes that it owns, and returns the UPID.
     *
     * @param parameters {@code purge}, {@code destroy-unreferenced-disks} and {@code skiplock}
     */
    String destroy(Caller caller, String type, long id, Map<String, String> parameters)
            throws GuestException, InterruptedException;

    /** Removes the {@code lock} of a configuration. Only {@code root@pam} may do this. */
    void unlock(Caller caller, String type, long id) throws GuestException, InterruptedException;

    /**
     * Starts the {@code onboot} guests in their {@code startup} order, and returns the UPID.
     *
     * @param parameters {@code vms} and {@code force}
     */
    String startAll(Caller caller, Map<String, String> parameters) throws GuestException, InterruptedException;

    /**
     * Shuts the guests down in the reverse of that order, and returns the UPID.
     *
     * @param parameters {@code vms}, {@code timeout} and {@code force-stop}
     */
    String stopAll(Caller caller, Map<String, String> parameters) throws GuestException, InterruptedException;

    /**
     * Returns how a program on this machine reaches a running guest. A terminal or display needs {@code VM.Console}; only {@code root@pam} may enter.
     *
     * @param kind {@code terminal} for a serial port or console, {@code display} for a VNC server, or {@code enter} to run a program in a container
     * @param arguments the name of the serial port, or the program and its arguments; may be empty
     */
    GuestConsole console(Caller caller, String type, long id, String kind, List<String> arguments)
            throws GuestException, InterruptedException;

    /** Performs {@link #configure} in a task, for a change that imports disks, and returns the UPID. */
    default String configureInTask(Caller caller, String type, long id, Map<String, String> parameters)
            throws GuestException, InterruptedException {
        throw unsupported();
    }

    /** Creates a full clone of a stopped guest or a template, and returns the UPID. Nothing remains if the task fails. */
    default String copy(Caller caller, String type, long id, long newId, Map<String, String> parameters)
            throws GuestException, InterruptedException {
        throw unsupported();
    }

    /** Converts a stopped guest to a template, and returns the UPID. */
    default String convertToTemplate(Caller caller, String type, long id) throws GuestException, InterruptedException {
        throw unsupported();
    }

    /** Grows the {@code disk} of a running or stopped guest to a {@code size}, and returns the UPID. */
    default String resize(Caller caller, String type, long id, Map<String, String> parameters)
            throws GuestException, InterruptedException {
        throw unsupported();
    }

    /** Moves the {@code disk} of a stopped guest to a {@code storage}, and returns the UPID. */
    default String moveDisk(Caller caller, String type, long id, Map<String, String> parameters)
            throws GuestException, InterruptedException {
        throw unsupported();
    }

    /** Writes running or stopped guests to archives as {@code vzdump} does, and returns the UPID. {@link #create} restores them. */
    default String backUp(Caller caller, Map<String, String> parameters) throws GuestException, InterruptedException {
        throw unsupported();
    }

    /** Reads a whole {@code archive} and checks its checksums, and returns the UPID. A failure marks the archive as damaged. */
    default String verifyBackup(Caller caller, Map<String, String> parameters)
            throws GuestException, InterruptedException {
        throw unsupported();
    }

    private static GuestException unsupported() {
        return new GuestException(
                GuestException.Kind.UNSUPPORTED, "this operation needs a newer bundle org.quorate.guest; update it");
    }
}
