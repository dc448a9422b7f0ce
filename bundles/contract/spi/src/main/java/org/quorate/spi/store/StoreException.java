package org.quorate.spi.store;

import org.jspecify.annotations.Nullable;

/** The store failed; the message names file, cause and next step. */
public final class StoreException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean damage;

    /** With the failure below it. */
    public StoreException(String message, Throwable cause) {
        this(message, cause, false);
    }

    /** Without a failure below it. */
    public StoreException(String message) {
        this(message, null, false);
    }

    private StoreException(String message, @Nullable Throwable cause, boolean damage) {
        super(message, cause);
        this.damage = damage;
    }

    /** What is stored is not what was written. With the failure below it, or null. */
    public static StoreException damaged(String message, @Nullable Throwable cause) {
        return new StoreException(message, cause, true);
    }

    /** Whether what is stored is damaged: then {@link TreeStore#replace} helps, if somebody else has the tree. */
    public boolean isDamage() {
        return damage;
    }
}
