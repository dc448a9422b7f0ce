package org.quorate.spi.store;

import org.jspecify.annotations.Nullable;

/** The store failed. The message names the file, the cause and the remedy. */
public final class StoreException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean damage;

    /** Creates an exception with a cause. */
    public StoreException(String message, Throwable cause) {
        this(message, cause, false);
    }

    /** Creates an exception without a cause. */
    public StoreException(String message) {
        this(message, null, false);
    }

    private StoreException(String message, @Nullable Throwable cause, boolean damage) {
        super(message, cause);
        this.damage = damage;
    }

    /** Creates an exception that reports corrupt data. The cause may be null. */
    public static StoreException damaged(String message, @Nullable Throwable cause) {
        return new StoreException(message, cause, true);
    }

    /**
     * Returns whether the stored data is corrupt. If so, {@link TreeStore#replace} can repair it from another node's
     * copy.
     */
    public boolean isDamage() {
        return damage;
    }
}
