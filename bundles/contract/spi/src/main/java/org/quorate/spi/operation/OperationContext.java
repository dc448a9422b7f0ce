package org.quorate.spi.operation;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.osgi.annotation.versioning.ProviderType;
import org.quorate.access.Caller;

/** The front end of one call. The defaults are those of a request without a body. */
@ProviderType
public interface OperationContext {
    /** Returns the caller. The user of a command has every privilege. */
    Caller caller();

    /** Returns whether the call is a command, and not a request to a route. */
    default boolean isCommand() {
        return false;
    }

    /** Returns the client's address, or {@code local}. */
    default String origin() {
        return "local";
    }

    /** Returns standard input, or the body of an upload. The operation must limit how much it reads. */
    default InputStream input() {
        return InputStream.nullInputStream();
    }

    /** Returns the input for a secret, which a terminal does not echo. */
    default InputStream keyboard() {
        return input();
    }

    /** Returns the terminal of a command, for prompts and progress. Any thread may write to it, and a pipe does not redirect it. */
    default PrintStream console() {
        return new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    }

    /** Returns the standard output of a command, for bytes that must not be rendered. */
    default OutputStream output() {
        return OutputStream.nullOutputStream();
    }

    /** Writes a line to the standard error of a command at once. */
    default void warn(String line) {}

    /** Asks a question at a terminal, and returns whether the answer is yes. Returns true without a terminal. */
    default boolean confirm(String question) {
        return true;
    }
}
