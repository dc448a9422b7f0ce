package org.quorate.group;

/** Indicates that a message was not accepted for sending. */
public final class GroupException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Classifies why a message was not accepted. */
    public enum Cause {
        /** The send queue stayed full until the deadline; the caller may retry. */
        BUSY,
        /** The process is no longer a member of the group. */
        LEFT,
        /** The message exceeds the maximum message size. */
        TOO_LARGE
    }

    private final Cause reason;

    /** Creates an exception with a cause for programs and a message for operators. */
    public GroupException(Cause reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** Returns why the message was not accepted. */
    public Cause reason() {
        return reason;
    }
}
