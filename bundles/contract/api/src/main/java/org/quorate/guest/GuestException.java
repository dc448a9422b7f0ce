package org.quorate.guest;

/** Reports that an operation on a guest was refused or failed. The message names the guest, the problem and the remedy. */
public final class GuestException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Classifies the failure. */
    public enum Kind {
        /** A parameter or a setting is invalid. */
        INVALID,
        /** The guest does not exist on this node. */
        NOT_FOUND,
        /** The caller lacks a privilege. */
        DENIED,
        /** The state of the guest or the cluster does not allow the operation, for example a lock or missing quorum. */
        CONFLICT,
        /** This node lacks a program or a plugin, or the plugin lacks the feature. */
        UNSUPPORTED,
        /** The operation was attempted and failed. */
        FAILED
    }

    private final Kind kind;

    /** Creates an exception with a message for the operator. */
    public GuestException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /** Creates an exception with a message for the operator, and its cause. */
    public GuestException(Kind kind, String message, Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** Returns the class of the failure. */
    public Kind kind() {
        return kind;
    }
}
