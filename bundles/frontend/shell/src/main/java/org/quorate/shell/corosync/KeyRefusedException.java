package org.quorate.shell.corosync;

/** A key that is not set or deleted. */
final class KeyRefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String code;
    private final String reason;

    /**
     * With both.
     *
     * @param code as corosync names it, {@code CS_ERR_ACCESS}
     * @param reason and which way there is; empty where the code says it all
     */
    KeyRefusedException(String code, String reason) {
        super(reason, null, false, false);
        this.code = code;
        this.reason = reason;
    }

    String reason() {
        return reason;
    }

    String code() {
        return code;
    }
}
