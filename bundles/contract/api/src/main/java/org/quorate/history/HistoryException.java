package org.quorate.history;

/** A history query or a restore failed. The message gives the cause and the remedy. */
public final class HistoryException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a one-line message for the operator. */
    public HistoryException(String message) {
        super(message, null, false, false);
    }
}
