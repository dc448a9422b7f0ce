package org.quorate.provisioning;

import java.util.List;

/** Reports why a provisioning request failed, and the exit code for that failure. */
public final class ProvisioningException extends Exception {
    /** Exit code for a failure of the machine, the network or the cluster. */
    public static final int ENVIRONMENT = 1;

    /** Exit code for an invalid request or configuration. */
    public static final int USAGE = 2;

    private static final long serialVersionUID = 1L;

    private final int exitCode;

    /** Creates an exception with one line for each problem. */
    public ProvisioningException(int exitCode, List<String> lines) {
        super(String.join("\n", lines), null, false, false);
        this.exitCode = exitCode;
    }

    /** Creates an exception with the exit code {@link #ENVIRONMENT}. */
    public static ProvisioningException environment(String line) {
        return new ProvisioningException(ENVIRONMENT, List.of(line));
    }

    /** Creates an exception with the exit code {@link #USAGE}. */
    public static ProvisioningException usage(String line) {
        return new ProvisioningException(USAGE, List.of(line));
    }

    /** Returns the exit code for the process. */
    public int exitCode() {
        return exitCode;
    }

    /** Returns one line for each problem. */
    public List<String> lines() {
        return List.of(String.valueOf(getMessage()).split("\n", -1));
    }
}
