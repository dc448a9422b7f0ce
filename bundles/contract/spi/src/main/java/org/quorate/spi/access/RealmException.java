package org.quorate.spi.access;

/** Nobody can be asked for a password; the message names server and reason, and is for administrators. */
public final class RealmException extends Exception {
    private static final long serialVersionUID = 1L;

    /** With that message. */
    public RealmException(String message) {
        super(message);
    }
}
