package org.quorate.support;

import org.quorate.tree.ClusterTree;
import org.quorate.tree.RuntimeState;

/** The files that exist while a node is being renamed; see {@code docs/design/rename.md}. */
public final class Renaming {
    /** Merges and rollbacks leave this directory alone. */
    public static final String DIRECTORY = RuntimeState.PLUGINS + "/node-rename";

    /** The record of a rename that can still be rolled back. */
    public static final String PREPARED = DIRECTORY + "/prepared";

    /** The same record, once the rename can only be completed. */
    public static final String COMMITTED = DIRECTORY + "/committed";

    /** Explains the refusal of an operation. */
    public static final String REFUSAL =
            "a node is being renamed; try again when 'quorate cluster rename' has finished";

    private Renaming() {}

    /** Returns whether files may name a node by either of two names. Does not block. */
    public static boolean isUnderWay(ClusterTree tree) {
        // The record moves in this direction, so one of the two reads finds it.
        return tree.has(PREPARED) || tree.has(COMMITTED);
    }
}
