package org.quorate.history.service;

import java.util.Optional;
import org.quorate.history.EntryChange.Kind;

/** A path and what is there at two steps; at least one of them has something there. */
record Delta(String path, Optional<State> before, Optional<State> after) {
    /** Directories are alike, files if their content is. */
    boolean isNone() {
        return before.isEmpty() && after.isEmpty()
                || before.isPresent()
                        && after.isPresent()
                        && before.get().type() == after.get().type()
                        && before.get().hash().equals(after.get().hash());
    }

    Kind kind() {
        if (before.isEmpty()) {
            return Kind.ADDED;
        }
        return after.isEmpty() ? Kind.REMOVED : Kind.CHANGED;
    }
}
