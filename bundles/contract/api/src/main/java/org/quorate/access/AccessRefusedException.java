package org.quorate.access;

/** The operation is not permitted, or is currently impossible. The message contains no secret. */
public final class AccessRefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message that may be shown to the caller. */
    public AccessRefusedException(String message) {
        super(message, null, false, false);
    }
}
