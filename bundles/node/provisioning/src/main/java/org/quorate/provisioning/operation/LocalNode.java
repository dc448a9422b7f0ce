package org.quorate.provisioning.operation;

import java.nio.file.Path;
import org.quorate.provisioning.ProvisioningException;
import org.quorate.provisioning.home.HomeLocker;

/** Access to the node in one home directory, whether it is running or stopped. */
public interface LocalNode extends HomeLocker {
    /** The result of a shell command. */
    record Reply(int exitCode, String output, String errors) {}

    /** Returns the home directory. */
    Path home();

    /** Returns whether the node's process exists, even if it does not respond yet. */
    boolean isRunning();

    /**
     * Runs a command in the shell of the running node.
     *
     * @throws ProvisioningException if the node does not respond
     */
    Reply execute(String command) throws ProvisioningException;

    /**
     * Checks that the node could start under this name with this {@code corosync.conf}.
     *
     * @throws ProvisioningException with all problems
     */
    void checkConfiguration(String text, String name) throws ProvisioningException;
}
