package org.quorate.ha;

/** Indicates that an HA request was refused and nothing was changed. The message gives the reason. */
public final class HaRefusedException extends Exception {
    private static final long serialVersionUID = 1;

    /** Creates an exception with the reason for the refusal. */
    public HaRefusedException(String message) {
        super(message);
    }
}
