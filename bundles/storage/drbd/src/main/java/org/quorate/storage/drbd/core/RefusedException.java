package org.quorate.storage.drbd.core;

/** Reports why a split brain is not resolved. Nothing was changed. The message is for the operator. */
public final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates the exception with the problem and the next step. */
    public RefusedException(String message) {
        super(message);
    }
}
