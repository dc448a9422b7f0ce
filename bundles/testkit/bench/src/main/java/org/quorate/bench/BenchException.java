package org.quorate.bench;

/** A failed run, with a one-line message for the operator. */
public final class BenchException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message states the problem and the next step. */
    public BenchException(String message) {
        super(message, null, false, false);
    }

    /** Returns only the message, because the shell prints this value. */
    @Override
    public String toString() {
        return String.valueOf(getMessage());
    }
}
