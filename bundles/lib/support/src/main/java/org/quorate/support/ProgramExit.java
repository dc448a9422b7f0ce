package org.quorate.support;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The exit status and output of a program. A stream that was redirected is empty. */
public final class ProgramExit {
    private final int status;
    private final byte[] output;
    private final byte[] errors;

    ProgramExit(int status, byte[] output, byte[] errors) {
        this.status = status;
        this.output = output;
        this.errors = errors;
    }

    /** Returns the exit status, or 128 plus the number of the fatal signal. */
    public int status() {
        return status;
    }

    /** Returns standard output unchanged. */
    public byte[] bytes() {
        return output.clone();
    }

    /** Returns standard output, decoded as UTF-8. */
    public String output() {
        return new String(output, UTF_8);
    }

    /** Returns standard error, decoded as UTF-8. */
    public String errors() {
        return new String(errors, UTF_8);
    }
}
