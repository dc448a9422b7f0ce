package org.quorate.spi.fence;

/** An agent cannot work here; the message says what is missing. */
public final class FenceAgentException extends Exception {
    private static final long serialVersionUID = 1;

    /** With that reason. */
    public FenceAgentException(String message) {
        super(message);
    }
}
