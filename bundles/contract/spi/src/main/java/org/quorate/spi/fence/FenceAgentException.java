package org.quorate.spi.fence;

/** A fence agent cannot run on this node. The message states what is missing. */
public final class FenceAgentException extends Exception {
    private static final long serialVersionUID = 1;

    /** Creates an exception with a message for the operator. */
    public FenceAgentException(String message) {
        super(message);
    }
}
