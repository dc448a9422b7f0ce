package org.quorate.launcher;

import java.util.List;

/** A failure of a command, with messages for the operator and an exit code. */
public final class StartException extends Exception {
    /** Exit code for a failure in the environment. */
    public static final int ENVIRONMENT = 1;

    /** Exit code for invalid configuration or arguments. */
    public static final int CONFIGURATION = 2;

    /** Starts a line that is not itself a reason for the failure. */
    static final String WARNING = "warning: ";

    private static final long serialVersionUID = 1L;

    private final int exitCode;
    private final transient List<String> lines;

    /**
     * Creates the exception.
     *
     * @param lines one for each problem, with the next step
     */
    public StartException(int exitCode, List<String> lines) {
        super(String.join("\n", lines), null, false, false);
        this.exitCode = exitCode;
        this.lines = List.copyOf(lines);
    }

    /** Reports a failure in the environment. */
    public static StartException environment(String line) {
        return new StartException(ENVIRONMENT, List.of(line));
    }

    /** Reports invalid configuration or arguments. */
    public static StartException usage(String line) {
        return new StartException(CONFIGURATION, List.of(line));
    }

    /** Returns the exit code of the process. */
    public int exitCode() {
        return exitCode;
    }

    /** Returns one line for each problem. */
    public List<String> lines() {
        return lines;
    }
}
