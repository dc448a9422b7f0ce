package org.quorate.ha.config;

import org.quorate.ha.HaFile;

/**
 * A part of an HA file that is invalid or has no effect.
 *
 * @param section {@code TYPE:NAME}; empty if the line belongs to no section
 * @param key empty if the problem concerns no single key
 * @param error whether the section cannot be used
 * @param effect what HA does until the problem is fixed; may be empty
 */
public record HaProblem(
        HaFile file, int line, String section, String key, boolean error, String message, String effect) {
    /** Returns the problem with its section, without its effect. */
    public String cause() {
        return section.isEmpty() ? message : section + ": " + message;
    }

    /** Returns the problem with its section and its effect. */
    public String text() {
        return effect.isEmpty() ? cause() : cause() + "; " + effect;
    }

    /** Returns the file and the line. */
    public String place() {
        return file.path() + ": line " + line;
    }

    @Override
    public String toString() {
        return place() + ": " + text();
    }
}
