package org.quorate.cli.api;

/** The node has not acted on a call, so it is safe to send it again. */
final class NotReadyException extends Exception {
    private static final long serialVersionUID = 1L;

    NotReadyException(String reason) {
        super(reason);
    }
}
