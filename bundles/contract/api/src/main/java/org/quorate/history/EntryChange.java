package org.quorate.history;

import java.util.Optional;

/**
 * The change of one entry in one step.
 *
 * @param from the previous path, if the entry was moved
 * @param directory whether the entry is, or was, a directory
 * @param size content size after the change, in bytes
 * @param nodeId unsigned ID of the node that last changed the entry
 */
public record EntryChange(String path, Kind kind, Optional<String> from, boolean directory, int size, int nodeId) {
    /** The type of change. */
    public enum Kind {
        /** The entry was created. */
        ADDED,
        /** The content or modification time changed. */
        CHANGED,
        /** The entry was removed. */
        REMOVED
    }
}
