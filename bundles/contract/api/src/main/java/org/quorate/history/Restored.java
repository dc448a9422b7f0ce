package org.quorate.history;

/**
 * What was done to get back to a version.
 *
 * @param before version before the first change: the way back
 * @param after version after the last one; the same if there was nothing to do
 * @param written files that got other content, or are there again
 * @param removed entries that were not there then
 * @param moved files that went back to their old path
 * @param made directories that are there again
 */
public record Restored(
        String path, String version, long before, long after, int written, int removed, int moved, int made) {}
