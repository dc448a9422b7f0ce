package org.quorate.pve.formats;

/**
 * An invalid line of a file.
 *
 * @param file the path in the cluster file system
 * @param line the line number, starting at 1
 * @param message the problem and the remedy; never quotes a value that could be a secret
 */
public record FormatProblem(String file, int line, String message) {
    /** Returns the problem as {@code FILE: line N: MESSAGE}. */
    @Override
    public String toString() {
        return file + ": line " + line + ": " + message;
    }
}
