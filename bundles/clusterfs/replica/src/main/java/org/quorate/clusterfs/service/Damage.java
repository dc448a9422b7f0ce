package org.quorate.clusterfs.service;

import java.lang.System.Logger.Level;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.quorate.node.FatalErrors;
import org.quorate.spi.store.StoreException;

/** A store from which no tree could be read. It waits for others that have the tree, and is not replaced by an empty one. Not thread safe. */
final class Damage {
    /** With those others. */
    static final long TIMEOUT_SECONDS = 30;

    private static final System.Logger LOG = System.getLogger(Damage.class.getName());

    private final FatalErrors errors;
    private volatile @Nullable StoreException cause;
    private boolean told;

    /**
     * That of a node that has just started.
     *
     * @param cause absent if the store is well
     */
    Damage(@Nullable StoreException cause, FatalErrors errors) {
        this.cause = cause;
        this.errors = errors;
    }

    boolean isThere() {
        return cause != null;
    }

    /** Returns the cause, or null if the store is intact. */
    @Nullable
    String message() {
        var found = cause;
        return found == null ? null : found.getMessage();
    }

    /** Others may have the tree. */
    void tell() {
        if (cause != null && !told) {
            told = true;
            LOG.log(
                    Level.WARNING,
                    "clusterfs: {0}. Waiting {1} s for nodes that have a copy",
                    cause.getMessage(),
                    TIMEOUT_SECONDS);
        }
    }

    /** Nobody can help: the only copy of the tree may be the damaged one, so it stays. */
    void refuse() {
        if (cause != null) {
            errors.stopNode(Objects.toString(cause.getMessage()), 1);
        }
    }

    /** The tree of others is there. Answers what had been damaged. */
    StoreException repaired() {
        var before = Objects.requireNonNull(cause);
        cause = null;
        return before;
    }
}
