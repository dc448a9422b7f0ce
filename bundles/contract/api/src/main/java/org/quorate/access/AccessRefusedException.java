package org.quorate.access;

/** Not allowed, or not possible now; the message tells no secret. */
public final class AccessRefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Says what the caller may know. */
    public AccessRefusedException(String message) {
        super(message, null, false, false);
    }
}
