package org.quorate.launcher;

import java.nio.file.Path;
import java.util.Optional;
import java.util.logging.Level;

/**
 * The destinations of one subsystem, in addition to {@code log/quorate.log}. Priorities are those of syslog: a destination receives the
 * records whose priority is at most its own.
 *
 * @param level the level of the subsystem's loggers
 * @param syslogPriority {@link #OFF} disables the system log
 * @param facility the number of the syslog facility
 */
record LogRule(
        Level level, int stderrPriority, int syslogPriority, int facility, Optional<Path> file, int filePriority) {
    static final int OFF = -1;
    static final int ERROR = 3;
    static final int WARNING = 4;
    static final int INFO = 6;
    static final int DEBUG = 7;
    static final int DAEMON = 3;

    /** Returns the syslog priority of a level. */
    static int priority(Level level) {
        int value = level.intValue();
        if (value >= Level.SEVERE.intValue()) {
            return ERROR;
        }
        if (value >= Level.WARNING.intValue()) {
            return WARNING;
        }
        return value >= Level.INFO.intValue() ? INFO : DEBUG;
    }
}
