package org.quorate.config.cmap;

/** Indicates that a key cannot be read, set or deleted. */
public final class KeyRefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    /** The code if a service of the node is not available. */
    public static final String UNAVAILABLE = "CS_ERR_TRY_AGAIN";

    private final String code;
    private final String reason;

    KeyRefusedException(String code, String reason) {
        super(reason, null, false, false);
        this.code = code;
        this.reason = reason;
    }

    /** Returns the problem and its remedy; empty if the code says it all. */
    public String reason() {
        return reason;
    }

    /** Returns corosync's name for the error, such as {@code CS_ERR_ACCESS}. */
    public String code() {
        return code;
    }
}
