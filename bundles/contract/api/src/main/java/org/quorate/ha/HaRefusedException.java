package org.quorate.ha;

/** Nothing was changed; the message says why. */
public final class HaRefusedException extends Exception {
    private static final long serialVersionUID = 1;

    /** With that reason. */
    public HaRefusedException(String message) {
        super(message);
    }
}
