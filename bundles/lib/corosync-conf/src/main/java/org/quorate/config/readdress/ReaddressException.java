package org.quorate.config.readdress;

/** Reports a move that was refused or has failed. The message states the causes, and which addresses the cluster has now. */
public final class ReaddressException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates the exception with a message for the operator. */
    public ReaddressException(String message) {
        super(message, null, false, false);
    }
}
