package org.quorate.support;

import java.io.IOException;
import java.time.Duration;

/** A program was killed because it exceeded its timeout. */
public final class ProgramTimeoutException extends IOException {
    private static final long serialVersionUID = 1;

    ProgramTimeoutException(String program, Duration timeout) {
        super(program + " did not finish within " + timeout.toSeconds() + " s");
    }
}
