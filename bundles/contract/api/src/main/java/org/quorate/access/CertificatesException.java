package org.quorate.access;

/** No certificate was made; the message says why and what to do. */
public final class CertificatesException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Names what stood in the way. */
    public CertificatesException(String message) {
        super(message, null, false, false);
    }
}
