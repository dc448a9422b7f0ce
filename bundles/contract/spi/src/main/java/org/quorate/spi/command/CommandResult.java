package org.quorate.spi.command;

import org.osgi.annotation.versioning.ConsumerType;

/** A result that determines the exit code of {@code quorate shell -c} and {@code pvecm}. Other results exit with {@link #OK}. */
@ConsumerType
public interface CommandResult {
    /** The command succeeded. */
    int OK = 0;

    /** The command failed, or a check found a fault. */
    int FAILED = 1;

    /** Returns the exit code, 0 to 255. */
    int exitCode();
}
