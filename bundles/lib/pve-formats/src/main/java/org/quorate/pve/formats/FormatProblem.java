package org.quorate.pve.formats;

import org.quorate.spi.files.FileProblem;

/**
 * An invalid line of a file.
 *
 * @param file the path in the cluster file system
 * @param line the line number, starting at 1
 * @param message the problem and the remedy; never quotes a value that could be a secret
 */
public record FormatProblem(String file, int line, String message) {
    /** Converts the problem to a warning of a {@link org.quorate.spi.files.FileCheck}. */
    public FileProblem asWarning() {
        return FileProblem.warning(line, message);
    }

    /** Converts the problem to an error of a {@link org.quorate.spi.files.FileCheck}. */
    public FileProblem asError() {
        return FileProblem.error(line, message);
    }

    /** Returns the problem as {@code FILE: line N: MESSAGE}. */
    @Override
    public String toString() {
        return file + ": line " + line + ": " + message;
    }
}
