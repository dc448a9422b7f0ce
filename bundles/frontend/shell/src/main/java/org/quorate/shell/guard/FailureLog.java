package org.quorate.shell.guard;

import java.util.logging.Level;
import java.util.logging.Logger;

/** Writes the stack traces that the shell does not show to the node's log. */
public final class FailureLog {
    private static final Logger LOG = Logger.getLogger("org.quorate.shell.failures");

    static {
        LOG.setLevel(Level.FINE); // the node's log includes stack traces only for loggers at this level
    }

    private FailureLog() {}

    /** Logs a failure. The subject must not contain arguments, which can be secret. */
    public static void write(String subject, Throwable failure) {
        LOG.log(Level.INFO, subject + " failed", failure);
    }
}
