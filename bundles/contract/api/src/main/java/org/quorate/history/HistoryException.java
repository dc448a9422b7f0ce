package org.quorate.history;

/** The history cannot answer, or something was not restored; the message says why and what to do. */
public final class HistoryException extends Exception {
    private static final long serialVersionUID = 1L;

    /** One line for an operator. */
    public HistoryException(String message) {
        super(message, null, false, false);
    }
}
