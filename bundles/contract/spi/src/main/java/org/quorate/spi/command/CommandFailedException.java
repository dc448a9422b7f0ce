package org.quorate.spi.command;

/** Reports that a command failed. The shell prints the message without a stack trace; it has one line per problem. */
public final class CommandFailedException extends Exception {
    private static final long serialVersionUID = 1L;
    private static final int MAX_EXIT_CODE = 255;

    private final int exitCode;

    /** Creates a failure with exit code 1. The message names the object, the problem and the next step. */
    public CommandFailedException(String message) {
        this(message, CommandResult.FAILED);
    }

    /**
     * Creates a failure with the given exit code.
     *
     * @throws IllegalArgumentException if the code is not between 1 and 255
     */
    public CommandFailedException(String message, int exitCode) {
        super(message, null, false, false);
        if (exitCode < CommandResult.FAILED || exitCode > MAX_EXIT_CODE) {
            throw new IllegalArgumentException("exit code: found " + exitCode + ", must be 1 to " + MAX_EXIT_CODE);
        }
        this.exitCode = exitCode;
    }

    /** Returns the exit code of {@code quorate shell -c}. */
    public int exitCode() {
        return exitCode;
    }

    /** Returns only the message, because the interactive shell prints this text. */
    @Override
    public String toString() {
        return String.valueOf(getMessage());
    }
}
