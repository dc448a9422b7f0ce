package org.quorate.history;

import java.util.Optional;

/**
 * What a step did to one entry.
 *
 * @param from the path that it had before, if that is another one
 * @param directory whether it is, or was, a directory
 * @param size of the content from then on
 * @param nodeId of who changed the entry last, unsigned
 */
public record EntryChange(String path, Kind kind, Optional<String> from, boolean directory, int size, int nodeId) {
    /** What became of it. */
    public enum Kind {
        /** It was not there before. */
        ADDED,
        /** It has other content or another time. */
        CHANGED,
        /** It is not there any more. */
        REMOVED
    }
}
