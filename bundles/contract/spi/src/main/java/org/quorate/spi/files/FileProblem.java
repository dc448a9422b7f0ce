package org.quorate.spi.files;

import java.util.Objects;
import org.quorate.health.Severity;

/**
 * A part of a file that is invalid or has no effect.
 *
 * @param line the line number, starting at 1; 0 for the whole file
 * @param message the problem and the remedy, without the path and the line number; must not contain secrets
 */
public record FileProblem(Severity severity, int line, String message) {
    /** Rejects a missing severity, a negative line and a blank message. */
    public FileProblem {
        Objects.requireNonNull(severity, "severity");
        if (line < 0 || message.isBlank()) {
            throw new IllegalArgumentException("a file problem needs a line of at least 0 and a message");
        }
    }

    /** Returns a problem that leaves the rest of the file in effect. */
    public static FileProblem warning(int line, String message) {
        return new FileProblem(Severity.WARNING, line, message);
    }

    /** Returns a critical problem, which disables a feature or the whole file. */
    public static FileProblem error(int line, String message) {
        return new FileProblem(Severity.CRITICAL, line, message);
    }
}
