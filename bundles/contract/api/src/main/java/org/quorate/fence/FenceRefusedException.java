package org.quorate.fence;

/** The request was refused and no device was operated. The message gives the cause and the remedy. */
public final class FenceRefusedException extends Exception {
    private static final long serialVersionUID = 1;

    /** Creates an exception with a message for the operator. */
    public FenceRefusedException(String message) {
        super(message);
    }
}
