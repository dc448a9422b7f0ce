package org.quorate.access;

/** A certificate could not be created or read. The message gives the cause and the remedy. */
public final class CertificatesException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a message for the operator. */
    public CertificatesException(String message) {
        super(message, null, false, false);
    }
}
