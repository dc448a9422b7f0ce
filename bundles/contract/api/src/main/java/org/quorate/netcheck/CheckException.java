package org.quorate.netcheck;

/** Indicates that a network check could not run. The message names the problem and the next step. */
public final class CheckException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message for the operator. */
    public CheckException(String message) {
        super(message, null, false, false);
    }
}
