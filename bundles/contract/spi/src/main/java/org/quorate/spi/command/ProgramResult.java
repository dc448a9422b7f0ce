package org.quorate.spi.command;

import java.util.Optional;

/**
 * The result of a command that behaves like a program, with preformatted output.
 *
 * @param output the text for standard output; it is empty or ends with a newline
 * @param errors the text for standard error; it is empty or ends with a newline
 * @param value what {@code json} prints instead of the text, if present
 */
public record ProgramResult(int exitCode, String output, String errors, Optional<Object> value)
        implements CommandResult {
    /** Returns a success without output. */
    public static ProgramResult done() {
        return text("");
    }

    /** Returns a success with output. */
    public static ProgramResult text(String output) {
        return new ProgramResult(OK, output, "", Optional.empty());
    }

    /** Returns a result with output and a value for {@code json}. */
    public static ProgramResult of(int exitCode, String output, Object value) {
        return new ProgramResult(exitCode, output, "", Optional.of(value));
    }

    /** Returns a failure; a newline is appended to the message. */
    public static ProgramResult failed(String errors) {
        return new ProgramResult(FAILED, "", errors + "\n", Optional.empty());
    }
}
