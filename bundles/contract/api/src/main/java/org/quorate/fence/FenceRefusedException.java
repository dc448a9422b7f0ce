package org.quorate.fence;

/** Nothing was switched; the message says why, and what to do. */
public final class FenceRefusedException extends Exception {
    private static final long serialVersionUID = 1;

    /** With that reason. */
    public FenceRefusedException(String message) {
        super(message);
    }
}
