package org.quorate.spi.access;

/**
 * A password could not be checked because the realm is unavailable. The message names the server and the cause, and is
 * meant for administrators.
 */
public final class RealmException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message for administrators. */
    public RealmException(String message) {
        super(message);
    }
}
