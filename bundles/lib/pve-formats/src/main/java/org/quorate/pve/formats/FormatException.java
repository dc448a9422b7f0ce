package org.quorate.pve.formats;

/** A value does not fit its format. The message names the value and the rule. */
public final class FormatException extends Exception {
    private static final long serialVersionUID = 1;

    /** Creates the exception with the problem and its remedy. */
    public FormatException(String message) {
        super(message);
    }
}
