package org.quorate.fence.redfish;

/** A failed call, with a message for the operator. */
final class RedfishException extends Exception {
    private static final long serialVersionUID = 1;

    enum Kind {
        /** Repeating the request does not help. */
        PERMANENT,
        /** A lost connection or a server error, which may pass. */
        TRANSIENT,
        /** The time of the call has expired. */
        TIMEOUT,
        /** The installed program may be able to do this. The power state has not been changed. */
        UNSUPPORTED
    }

    private final Kind kind;

    RedfishException(String message) {
        this(Kind.PERMANENT, message);
    }

    RedfishException(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    Kind kind() {
        return kind;
    }
}
